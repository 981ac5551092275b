---------------------------- MODULE SmallMachine ----------------------------
(***************************************************************************)
(* model/machines/small.py with its default parameters: the truncation of  *)
(* KIP-279, fencing, and OffsetsForLeaderEpoch. The module has the same    *)
(* state graph as that machine, whose comments explain the protocol.       *)
(*                                                                         *)
(* It is not exported, but written for TLC's speed, so that                *)
(* benchmarks/beside_tlc.py compares fairly:                               *)
(*  - Each field is a variable, and replicas are numbers, so that TLC      *)
(*    fingerprints no names. That rules out SYMMETRY, which the benchmark  *)
(*    turns off in both checkers.                                          *)
(*  - Actions share their guards, which come before any assignment.        *)
(*  - No action quantifies over a value that the state determines, such as *)
(*    a follower's leader.                                                 *)
(*                                                                         *)
(* Run TLC with -deadlock, since behaviours end when the bounds are used   *)
(* up.                                                                     *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS NumReplicas, LogSize, Records, Epochs, Crashes, Losses, MinInsync

Replicas == 1 .. NumReplicas
None == -1  \* no replica, epoch or offset; it is below all others

VARIABLES
    \* The controller
    ctlLeader, ctlEpoch, ctlIsr, eligible, fenced,
    announced,     \* announced[e + 1] is <<leader, ISR>> of epoch e
    \* Each broker
    log,           \* a sequence of <<record, epoch>>; offset n is at index n + 1
    hw,            \* the high watermark
    cache,         \* an ascending sequence of <<epoch, start offset>>
    leader, epoch, up, registration, truncating,
    \* Each broker, while it leads
    isr, position, epochStart,
    proposed,      \* the ISR that it has asked for, or {}
    \* The leaders whose proposal no change of the partition has outdated
    standing,
    \* Counts towards the bounds
    written, crashesLeft, lossesLeft,
    \* History
    acked,         \* a set of <<record, index in the log>>
    recovering

election   == <<ctlLeader, ctlEpoch, announced>>
membership == <<ctlIsr, eligible, recovering>>
storage    == <<log, hw, cache>>
role       == <<leader, epoch, up, registration, epochStart>>
faults     == <<crashesLeft, lossesLeft>>
vars == <<election, membership, fenced, storage, role, truncating, isr,
          position, proposed, standing, written, faults, acked>>

Min(a, b) == IF a < b THEN a ELSE b
NoPositions == [r \in Replicas |-> None]

Init ==
    /\ ctlLeader \in Replicas
    /\ ctlEpoch = 0
    /\ ctlIsr = Replicas
    /\ eligible = {}
    /\ fenced = {}
    /\ announced = << <<ctlLeader, Replicas>> >>
    /\ log = [r \in Replicas |-> <<>>]
    /\ hw = [r \in Replicas |-> 0]
    /\ cache = [r \in Replicas |-> IF r = ctlLeader THEN << <<0, 0>> >> ELSE <<>>]
    /\ leader = [r \in Replicas |-> ctlLeader]
    /\ epoch = [r \in Replicas |-> 0]
    /\ up = Replicas
    /\ registration = [r \in Replicas |-> None]
    /\ truncating = {}
    /\ isr = [r \in Replicas |-> Replicas]
    /\ position = [r \in Replicas |-> NoPositions]
    /\ epochStart = [r \in Replicas |-> 0]
    /\ proposed = [r \in Replicas |-> {}]
    /\ standing = {}
    /\ written = 0
    /\ crashesLeft = Crashes
    /\ lossesLeft = Losses
    /\ acked = {}
    /\ recovering = {}

-----------------------------------------------------------------------------
(* Epoch caches and truncation *)

Latest(c) == IF c = <<>> THEN None ELSE c[Len(c)][1]

Assigned(c, e, offset) ==
    IF Latest(c) = e /\ c[Len(c)][2] <= offset
    THEN c
    ELSE Append(SelectSeq(c, LAMBDA x : x[1] < e /\ x[2] < offset), <<e, offset>>)

\* What r answers about epoch e: <<its largest epoch up to e, the end of that>>.
EpochEnd(r, e) ==
    LET c == cache[r]
        newest == Latest(c)
    IN  IF e = None \/ e > newest THEN <<None, None>>
        ELSE IF e = newest THEN <<e, Len(log[r])>>
        ELSE LET n == Len(SelectSeq(c, LAMBDA x : x[1] <= e))
             IN  <<IF n = 0 THEN e ELSE c[n][1], c[n + 1][2]>>

\* KIP-279: <<the offset at which f truncates, whether f must ask l again>>.
Cut(f, l) ==
    LET answer == EpochEnd(l, Latest(cache[f]))
        own == EpochEnd(f, answer[1])
        end == Len(log[f])
    IN  IF answer[2] = None THEN <<hw[f], FALSE>>
        ELSE IF own[2] = None THEN <<Min(answer[2], end), FALSE>>
        ELSE IF own[1] = answer[1] THEN <<Min(Min(own[2], answer[2]), end), FALSE>>
        ELSE <<Min(own[2], end), TRUE>>

Truncate(r, offset) ==
    /\ log' = [log EXCEPT ![r] = SubSeq(@, 1, offset)]
    /\ hw' = [hw EXCEPT ![r] = Min(@, offset)]
    /\ cache' = [cache EXCEPT ![r] = SelectSeq(@, LAMBDA x : x[2] < offset)]

-----------------------------------------------------------------------------
(* A broker learns of an epoch *)

BecomeLeader(r, e) ==
    /\ isr' = [isr EXCEPT ![r] = announced[e + 1][2]]
    /\ epochStart' = [epochStart EXCEPT ![r] = Len(log[r])]
    /\ truncating' = truncating \ {r}
    /\ cache' = [cache EXCEPT ![r] = Assigned(@, e, Len(log[r]))]
    /\ announced' = [announced EXCEPT ![e + 1] = <<r, {}>>]
    /\ UNCHANGED <<log, hw>>

Follow(r) ==
    /\ isr' = [isr EXCEPT ![r] = {}]
    /\ epochStart' = [epochStart EXCEPT ![r] = 0]
    /\ IF cache[r] = <<>>
       THEN truncating' = truncating \ {r} /\ Truncate(r, hw[r])
       ELSE truncating' = truncating \cup {r} /\ Truncate(r, Len(log[r]))
    /\ UNCHANGED announced

EnterEpoch(r) ==
    \E e \in (epoch[r] + 1) .. ctlEpoch :
        LET l == announced[e + 1][1] IN
        /\ l # None
        /\ registration[r] <= e
        /\ leader' = [leader EXCEPT ![r] = l]
        /\ epoch' = [epoch EXCEPT ![r] = e]
        /\ registration' = [registration EXCEPT ![r] = None]
        /\ position' = [position EXCEPT ![r] = NoPositions]
        /\ proposed' = [proposed EXCEPT ![r] = {}]
        /\ standing' = standing \ {r}
        /\ IF l = r THEN BecomeLeader(r, e) ELSE Follow(r)
        /\ UNCHANGED <<ctlLeader, ctlEpoch, membership, fenced, up, written, faults, acked>>

-----------------------------------------------------------------------------
(* A broker l that believes that it leads *)

Write(l) ==
    /\ written < Records
    /\ Len(log[l]) < LogSize
    /\ log' = [log EXCEPT ![l] = Append(@, <<written, epoch[l]>>)]
    /\ cache' = [cache EXCEPT ![l] = Assigned(@, epoch[l], Len(log[l]))]
    /\ written' = written + 1
    /\ UNCHANGED <<hw, acked>>

AdvanceHighWatermark(l) ==
    /\ hw[l] < Len(log[l])
    /\ \A f \in (isr[l] \cup proposed[l]) \ {l} : position[l][f] > hw[l]
    /\ acked' = acked \cup {<<log[l][hw[l] + 1][1], hw[l] + 1>>}
    /\ hw' = [hw EXCEPT ![l] = @ + 1]
    /\ UNCHANGED <<log, cache, written>>

\* A proposal removes a follower that lags, or adds one that has caught up.
Propose(l) ==
    /\ proposed[l] = {}
    /\ isr[l] = ctlIsr
    /\ \E f \in Replicas \ {l} :
        IF f \in ctlIsr
        THEN /\ position[l][f] < Len(log[l])
             /\ proposed' = [proposed EXCEPT ![l] = ctlIsr \ {f}]
        ELSE /\ f \notin fenced
             /\ position[l][f] >= hw[l]
             /\ position[l][f] >= epochStart[l]
             /\ proposed' = [proposed EXCEPT ![l] = ctlIsr \cup {f}]
    /\ standing' = standing \cup {l}
    /\ UNCHANGED isr

WouldAccept(l) == l \in standing /\ proposed[l] \cap fenced = {}

\* In an action, TLC would take the step once for each true side of a \/.
ReplayPartition(l) ==
    /\ isr[l] = ctlIsr => (proposed[l] # {} /\ ~WouldAccept(l))
    /\ isr' = [isr EXCEPT ![l] = ctlIsr]
    /\ proposed' = [proposed EXCEPT ![l] = {}]
    /\ standing' = standing \ {l}

Lead(l) ==
    /\ \/ /\ Cardinality(isr[l]) >= MinInsync
          /\ Write(l) \/ AdvanceHighWatermark(l)
          /\ UNCHANGED <<isr, proposed, standing>>
       \/ /\ l = ctlLeader
          /\ epoch[l] = ctlEpoch
          /\ Propose(l) \/ ReplayPartition(l)
          /\ UNCHANGED <<storage, written, acked>>
    /\ UNCHANGED <<election, membership, fenced, role, truncating, position, faults>>

-----------------------------------------------------------------------------
(* A follower f of the leader l *)

AskAndTruncate(f, l) ==
    LET cut == Cut(f, l) IN
    /\ Truncate(f, cut[1])
    /\ truncating' = IF cut[2] THEN truncating ELSE truncating \ {f}
    /\ UNCHANGED position

\* The fetch is out of range, or brings a record, or brings nothing.
Fetch(f, l) ==
    LET offset == Len(log[f]) IN
    /\ IF offset > Len(log[l])
       THEN Truncate(f, Len(log[l])) /\ UNCHANGED position
       ELSE /\ position' = [position EXCEPT ![l][f] = offset]
            /\ IF offset < Len(log[l])
               THEN LET entry == log[l][offset + 1] IN
                    /\ log' = [log EXCEPT ![f] = Append(@, entry)]
                    /\ cache' = [cache EXCEPT ![f] = Assigned(@, entry[2], offset)]
                    /\ hw' = [hw EXCEPT ![f] = Min(hw[l], offset + 1)]
               ELSE /\ hw' = [hw EXCEPT ![f] = Min(hw[l], offset)]
                    /\ UNCHANGED <<log, cache>>
    /\ UNCHANGED truncating

Replicate(f, l) ==
    /\ l # None
    /\ leader[l] = l
    /\ epoch[l] = epoch[f]
    /\ IF f \in truncating THEN AskAndTruncate(f, l) ELSE Fetch(f, l)
    /\ UNCHANGED <<election, membership, fenced, role, isr, proposed, standing, written, faults, acked>>

-----------------------------------------------------------------------------
(* The controller *)

EligibleWith(newIsr) ==
    IF Cardinality(newIsr) >= MinInsync THEN {} ELSE (eligible \cup ctlIsr) \ newIsr

Candidates(anIsr, anEligible, aFenced) ==
    (IF anIsr = {} THEN anEligible ELSE anIsr) \ aFenced

StorePartition(newIsr, newEligible) ==
    /\ ctlIsr' = newIsr
    /\ eligible' = newEligible
    /\ recovering' = IF recovering = {} THEN {} ELSE recovering \ ((newIsr \ ctlIsr) \cap up)
    /\ standing' = {}

Announce(l, newIsr) ==
    /\ ctlLeader' = l
    /\ ctlEpoch' = ctlEpoch + 1
    /\ announced' = Append(announced, <<l, newIsr>>)

Elect(l, anIsr, anEligible) ==
    /\ StorePartition(anIsr \cup {l}, anEligible \ {l})
    /\ Announce(l, anIsr \cup {l})

HasEpochLeft == ctlEpoch + 1 < Epochs

AlterIsr(l) ==
    /\ WouldAccept(l)
    /\ StorePartition(proposed[l], EligibleWith(proposed[l]))
    /\ UNCHANGED <<election, fenced>>

Fence(r) ==
    LET newIsr == ctlIsr \ {r}
        newEligible == EligibleWith(newIsr)
        successors == Candidates(newIsr, newEligible, fenced \cup {r})
    IN  /\ IF r # ctlLeader
           THEN StorePartition(newIsr, newEligible) /\ UNCHANGED election
           ELSE /\ HasEpochLeft
                /\ IF successors = {}
                   THEN StorePartition(newIsr, newEligible) /\ Announce(None, newIsr)
                   ELSE \E l \in successors : Elect(l, newIsr, newEligible)
        /\ fenced' = fenced \cup {r}

Unfence(r) ==
    /\ r \in up
    /\ \/ /\ ctlLeader = None => Candidates(ctlIsr, eligible, fenced \ {r}) = {}
          /\ UNCHANGED <<election, membership, standing>>
       \/ /\ ctlLeader = None
          /\ HasEpochLeft
          /\ r \in Candidates(ctlIsr, EligibleWith(ctlIsr), fenced \ {r})
          /\ Elect(r, ctlIsr, EligibleWith(ctlIsr))
    /\ fenced' = fenced \ {r}

ElectPreferred(r) ==
    /\ HasEpochLeft
    /\ ctlLeader \notin {None, r}
    /\ r \in ctlIsr
    /\ Elect(r, ctlIsr, EligibleWith(ctlIsr))
    /\ UNCHANGED fenced

Control(r) ==
    /\ \/ AlterIsr(r)
       \/ IF r \in fenced THEN Unfence(r) ELSE Fence(r) \/ ElectPreferred(r)
    /\ UNCHANGED <<storage, role, truncating, isr, position, proposed, written, faults, acked>>

-----------------------------------------------------------------------------
(* Failures *)

LosePower(r) ==
    /\ crashesLeft > 0
    /\ Cardinality(recovering \cup {r}) < MinInsync
    /\ \E kept \in (IF lossesLeft > 0 THEN 0 ELSE Len(log[r])) .. Len(log[r]) :
        /\ Truncate(r, kept)
        /\ lossesLeft' = IF kept < Len(log[r]) THEN lossesLeft - 1 ELSE lossesLeft
    /\ crashesLeft' = crashesLeft - 1
    /\ recovering' = recovering \cup {r}
    /\ up' = up \ {r}
    /\ leader' = [leader EXCEPT ![r] = None]
    /\ epoch' = [epoch EXCEPT ![r] = None]
    /\ truncating' = truncating \ {r}
    /\ isr' = [isr EXCEPT ![r] = {}]
    /\ position' = [position EXCEPT ![r] = NoPositions]
    /\ epochStart' = [epochStart EXCEPT ![r] = 0]
    /\ proposed' = [proposed EXCEPT ![r] = {}]
    /\ standing' = standing \ {r}
    /\ UNCHANGED <<election, ctlIsr, eligible, fenced, registration, written, acked>>

RegisterUncleanly(r) ==
    LET newIsr == ctlIsr \ {r}
        newEligible == EligibleWith(newIsr) \ {r}
    IN  /\ r \in fenced
        /\ ctlLeader = None => Candidates(newIsr, newEligible, fenced) = {}
        /\ StorePartition(newIsr, newEligible)
        /\ up' = up \cup {r}
        /\ registration' = [registration EXCEPT ![r] = ctlEpoch]
        /\ position' = [l \in Replicas |-> [position[l] EXCEPT ![r] = None]]
        /\ UNCHANGED <<election, fenced, storage, leader, epoch, epochStart,
                       truncating, isr, proposed, written, faults, acked>>

-----------------------------------------------------------------------------

Next ==
    \E r \in Replicas :
        \/ Control(r)
        \/ IF r \in up
           THEN \/ EnterEpoch(r)
                \/ IF leader[r] = r THEN Lead(r) ELSE Replicate(r, leader[r])
                \/ LosePower(r)
           ELSE RegisterUncleanly(r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

Holds(r, ack) == ack[2] <= Len(log[r]) /\ log[r][ack[2]][1] = ack[1]

\* Every acknowledged record is in some log, and in the current leader's.
Durability ==
    \A ack \in acked :
        IF ctlLeader # None /\ leader[ctlLeader] = ctlLeader /\ epoch[ctlLeader] = ctlEpoch
        THEN Holds(ctlLeader, ack)
        ELSE \E r \in Replicas : Holds(r, ack)

\* Any two replicas hold the same records below both high watermarks.
Agreement ==
    \A a \in Replicas : \A b \in (a + 1) .. NumReplicas : \A i \in 1 .. Min(hw[a], hw[b]) :
        i <= Len(log[a]) /\ i <= Len(log[b]) /\ log[a][i] = log[b][i]

=============================================================================
