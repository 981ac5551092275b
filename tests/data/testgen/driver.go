package conformance

import "os"

// Driver implements design.py. With PLANT_BUG, Init accepts a second node.
type Driver struct{ state State }

func (d *Driver) SetUp(initial State)     { d.state = initial }
func (d *Driver) ReadState() State        { return d.state }
func (d *Driver) IgnoredFields() []string { return []string{"hidden"} }

func (d *Driver) Init(node string) {
	if !d.state.Class.Valid || os.Getenv("PLANT_BUG") != "" {
		d.state.Class = Some(node)
		d.state.Log = append(d.state.Log, String{})
		d.state.Net.Option_ = append(d.state.Net.Option_, Option_{node})
	}
}

func (d *Driver) Wait(from string, number int) {
	if d.state.Class.Valid {
		d.state.SeenBy_[from] = number == 1
		d.state.Net.Note = append(d.state.Net.Note, Note{from, from, number})
		if len(d.findNotes(from)) > 2 {
			d.LoseNote(from, from, 0)
		}
	}
}

func (d *Driver) SetUp_(nodes map[string]bool) {
	d.state.SeenBy = nodes
	d.state.Class = Option[string]{}
}

func (d *Driver) LoseNote(sender, receiver string, position int) {
	index := d.findNotes(sender)[position]
	d.state.Net.Note = append(d.state.Net.Note[:index], d.state.Net.Note[index+1:]...)
}

func (d *Driver) findNotes(sender string) (indexes []int) {
	for index, note := range d.state.Net.Note {
		if note.Sender == sender {
			indexes = append(indexes, index)
		}
	}
	return indexes
}
