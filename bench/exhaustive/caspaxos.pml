/*
 * caspaxos.ts for Spin: three nodes, a compare-and-set from null at the first and at the last, one crash and no timeout.
 * Messages arrive in any order or never. A node takes its own messages and the ends of its syncs in order.
 * With -DUNSYNCED, an acceptor promises before its sync.
 */

mtype = { Start, Prepare, Accept, Promise, Accepted, Nack };

/* Operation o has the ballot and the value o + 1. 0 stands for no ballot, and for null. */
#define HOME(o) (2 * (o))
#define AT(o, n) (3 * (o) + (n))

typedef Slot { byte promised; byte accepted; byte value };
Slot slot[3], durable[3];
byte round[3], durableRound[3];

byte phase[2];  /* 0 not begun, 1 prepare, 2 accept, 3 over */
byte votes[2], best[2], proposed[2];
bool refused[2], succeeded[2], crashed;

/* The network. A promise and an accept are 1 plus their contents. */
byte prepares[6], promises[6], accepts[6], accepteds[6], nacks[6];
chan own[3] = [4] of { mtype, byte, byte };
/* The message that follows a sync, and what the sync makes durable. */
chan syncs[3] = [5] of { mtype, byte, byte, byte, byte, byte, byte };

hidden byte kind, op, data, a, b, c, d;

inline send(k, o, from, to, x) {
  if
  :: from == to -> own[to]!k, o, x
  :: else ->
    if
    :: k == Prepare -> prepares[AT(o, to)] = 1
    :: k == Accept -> accepts[AT(o, to)] = 1 + x
    :: k == Promise -> promises[AT(o, from)] = 1 + x
    :: k == Accepted -> accepteds[AT(o, from)] = 1
    :: k == Nack -> nacks[AT(o, from)]++
    fi
  fi
}

inline toAll(k, o, x) { send(k, o, n, 0, x); send(k, o, n, 1, x); send(k, o, n, 2, x) }

inline sync(k, o, x) { syncs[n]!k, o, x, slot[n].promised, slot[n].accepted, slot[n].value, round[n] }

inline onPrepare(o) {
  if
  :: o + 1 <= slot[n].promised -> send(Nack, o, n, HOME(o), 0)
  :: else ->
    slot[n].promised = o + 1;
#ifdef UNSYNCED
    send(Promise, o, n, HOME(o), 3 * slot[n].accepted + slot[n].value)
#else
    sync(Promise, o, 3 * slot[n].accepted + slot[n].value)
#endif
  fi
}

inline onAccept(o, x) {
  if
  :: o + 1 < slot[n].promised -> send(Nack, o, n, HOME(o), 0)
  :: else -> slot[n].promised = o + 1; slot[n].accepted = o + 1; slot[n].value = x; sync(Accepted, o, 0)
  fi
}

inline vote(o, from) { votes[o] = votes[o] | (1 << from) }
#define HAS_QUORUM(o) (votes[o] == 3 || votes[o] >= 5)
inline forget(o) { phase[o] = 3; votes[o] = 0; best[o] = 0; proposed[o] = 0; refused[o] = false }

inline onPromise(o, from, x) {
  if
  :: phase[o] == 1 ->
    if :: x / 3 > best[o] -> best[o] = x / 3; proposed[o] = x % 3 :: else fi;
    vote(o, from);
    if
    :: HAS_QUORUM(o) ->
      if :: proposed[o] == 0 -> proposed[o] = o + 1 :: else -> refused[o] = true fi;
      phase[o] = 2; votes[o] = 0; toAll(Accept, o, proposed[o])
    :: else
    fi
  :: else
  fi
}

inline onAccepted(o, from) {
  if
  :: phase[o] == 2 ->
    vote(o, from);
    if
    :: HAS_QUORUM(o) -> succeeded[o] = !refused[o]; forget(o); assert(!(succeeded[0] && succeeded[1]))
    :: else
    fi
  :: else
  fi
}

#define OP (n / 2)
#define ACCEPTOR(o) \
  :: d_step { prepares[AT(o, n)] -> prepares[AT(o, n)] = 0; onPrepare(o) } \
  :: d_step { accepts[AT(o, n)] -> data = accepts[AT(o, n)] - 1; accepts[AT(o, n)] = 0; onAccept(o, data) }
#define PROPOSER(m) \
  :: d_step { n != 1 && promises[AT(OP, m)] -> data = promises[AT(OP, m)] - 1; promises[AT(OP, m)] = 0; onPromise(OP, m, data) } \
  :: d_step { n != 1 && accepteds[AT(OP, m)] -> accepteds[AT(OP, m)] = 0; onAccepted(OP, m) } \
  :: d_step { n != 1 && nacks[AT(OP, m)] -> nacks[AT(OP, m)]-- }

active [3] proctype node() {
  byte n = _pid;
end:
  do
  :: d_step { n != 1 && phase[OP] == 0 -> phase[OP] = 1; round[n]++; sync(Start, OP, 0) }
  ACCEPTOR(0)
  ACCEPTOR(1)
  PROPOSER(0)
  PROPOSER(1)
  PROPOSER(2)
  :: d_step {
       own[n]?kind, op, data;
       if
       :: kind == Prepare -> onPrepare(op)
       :: kind == Accept -> onAccept(op, data)
       :: kind == Promise -> onPromise(op, n, data)
       :: kind == Accepted -> onAccepted(op, n)
       :: else
       fi
     }
  :: d_step {
       syncs[n]?kind, op, data, a, b, c, d;
       durable[n].promised = a; durable[n].accepted = b; durable[n].value = c; durableRound[n] = d;
       if :: kind == Start -> toAll(Prepare, op, 0) :: else -> send(kind, op, n, HOME(op), data) fi
     }
  :: d_step {
       !crashed -> crashed = true;
       slot[n].promised = durable[n].promised; slot[n].accepted = durable[n].accepted; slot[n].value = durable[n].value;
       round[n] = durableRound[n];
       do :: own[n]?_, _, _ :: syncs[n]?_, _, _, _, _, _, _ :: empty(own[n]) && empty(syncs[n]) -> break od;
       if :: n != 1 && phase[OP] != 0 -> forget(OP) :: else fi
     }
  od
}
