"""Explains a replayed trace, and lays it out for text and pictures. Nothing here changes a verdict.

`trace_text` is the one printer of traces for the terminal. `lanes` draws the logs of single states.

To find the cause of a counterexample to an edited machine, `blamed_edits` replaces one step at a time with the shipped
original's, and blames the steps that the violation needs. Formulas do not say which lines a step ran or which values
those lines read, so `core/trace/execution.py` runs the step's Python again under the profiler.

Pictures draw each message as an arrow. Kafka's model has no queues, so `model/kafka/display/network.py` infers the
messages in flight from its variables. `diagram` follows each message until it is received or lost, and adds the
messages that `model/language/flights.py` lists for calls and `Messages` variables. Every format draws that one list. No
variable stores a truncation's request and response, or the result of a user's function, so a report runs that code
again too.

In an edited machine, the cause marks each edited step that the violation needs, and quotes its edited lines. If
recovery is stuck, one step of each new action is marked too, since the bug may be that the action ignores a message.
If several marked steps run a line, the line is quoted only for the last of them. If the marks would cover most
of a run, `decisive_steps` chooses a few instead.
"""
