import { combineFolds } from '../../../invariants/common/extractors.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant, Checker, CoverageState } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId, RequestId } from '../../../sim/model/types.ts'
import { roleFolds } from './roles.ts'
import type { Roles } from './roles.ts'
import { bodyOf, termOfReply } from './shown.ts'
import type { Action } from '../types.ts'

interface Terms {
  highest: { [node: NodeId]: { term: number; fact: FactNo } }
}

function speaks(state: Terms, node: NodeId, term: number, fact: FactNo, judge: Checker): void {
  const highest = state.highest[node]
  if (highest === undefined || term > highest.term) state.highest[node] = { term, fact }
  else if (term < highest.term)
    judge.reportViolation(`${node} ${term} after ${highest.term}`, [highest.fact, fact], {
      node,
      term,
      highest: highest.term,
    })
}

/** The highest term that each node has spoken of, and the lowest in which it may still give a vote. */
interface Spoken {
  spoken: { [node: NodeId]: number }
  asked: { [node: NodeId]: number }
}

function speaksOf(state: Spoken & CoverageState, node: NodeId, term: number): void {
  if (term <= (state.spoken[node] ?? 0)) return
  state.spoken[node] = term
  if ((state.asked[node] ?? term) >= term) return
  delete state.asked[node]
  state.exercisedCount++
}

/** A node that has spoken of a term hears of an older one, or wakes up; or it was asked for a vote in an older one. */
const olderTermsTry = defineCoverage<Spoken>({
  init: () => ({ spoken: {}, asked: {} }),
  folds: {
    sent: (state, fact) => speaksOf(state, fact.node, bodyOf(fact).term),
    replied: (state, fact) => speaksOf(state, fact.node, termOfReply(fact.reply)),
    delivered(state, fact) {
      const { kind, term } = bodyOf(fact)
      if (term < (state.spoken[fact.node] ?? 0)) state.exercisedCount++
      else if (kind === 'ask-vote') state.asked[fact.node] = Math.min(state.asked[fact.node] ?? term, term)
    },
    restarted(state, { node }) {
      delete state.asked[node]
      if ((state.spoken[node] ?? 0) > 0) state.exercisedCount++
    },
  },
})

/** A node's term never goes back, in what it says, crashes included. Constant time a fact. */
export const termMonotonic: Invariant<Terms> = {
  statement: 'The term that a node speaks of never goes back.',
  severity: 'severe',
  concept: 'durable state',
  prevention: 'Write the term to disk before you speak of it.',
  init: () => ({ highest: {} }),
  folds: {
    sent: (state, fact, judge) => speaks(state, fact.node, bodyOf(fact).term, fact.n, judge),
    replied: (state, fact, judge) => speaks(state, fact.node, termOfReply(fact.reply), fact.n, judge),
  },
  coverage: olderTermsTry,
  sentence: v => `${v['node']} had spoken of term ${v['highest']}, and went back to term ${v['term']}.`,
}

interface Served {
  latest: { term: number; node: NodeId; fact: FactNo } | null
}

/**
 * `latest`: the highest term in which a customer was answered; `waiting`: at which node each request lies; `stamped`:
 * what that node knew when it answered. An answer may wait for the disk while its node learns a newer term.
 */
interface Asking {
  roles: Roles
  latest: number
  waiting: { [request: RequestId]: NodeId }
  stamped: { [request: RequestId]: number }
}

const leave = (state: Asking, { request }: { request: RequestId }): void => {
  delete state.waiting[request]
  delete state.stamped[request]
}

/**
 * A customer waits at a node that has not heard of the term in which another was answered already, whichever of the two
 * came first. Constant time a fact for so many customers as a cluster has.
 */
const staleNodesTry = defineCoverage<Asking>({
  init: () => ({ roles: {}, latest: 0, waiting: {}, stamped: {} }),
  folds: combineFolds<Asking & { exercisedCount: number }>(
    {
      sent: ({ roles }, fact) => void roleFolds.sent(roles, fact),
      delivered: ({ roles }, fact) => void roleFolds.delivered(roles, fact),
      acted: ({ roles }, fact) => void roleFolds.acted(roles, fact),
      crashed: ({ roles }, fact) => void roleFolds.crashed(roles, fact),
    },
    {
      requested(state, { request, node }) {
        state.waiting[request] = node
        if ((state.roles[node]?.known ?? 0) < state.latest) state.exercisedCount++
      },
      acted(state, { action, request, node }) {
        if (request !== null && request in state.waiting && (action as Action).kind === 'serve')
          state.stamped[request] = state.roles[node]?.known ?? 0
      },
      replied(state, fact) {
        leave(state, fact)
        const term = termOfReply(fact.reply)
        const before = state.latest
        if (term <= before) return
        state.latest = term
        for (const [request, node] of Object.entries(state.waiting)) {
          const known = state.stamped[request] ?? state.roles[node]?.known ?? 0
          if (known >= before && known < term) state.exercisedCount++
        }
      },
      redirected: leave,
      expired: leave,
      unreached: leave,
    },
  ),
})

/** No customer is answered in the name of a term after another was answered in a later one. Constant time a fact. */
export const noStaleServe: Invariant<Served> = {
  statement: 'Nobody answers a client as leader of a term after somebody answered as leader of a later one.',
  severity: 'severe',
  concept: 'lease',
  prevention:
    'Answer only under a lease: while a majority has answered a heartbeat that you sent in the last 14 s (28 s at L0).',
  init: () => ({ latest: null }),
  folds: {
    replied(state, fact, judge) {
      const term = termOfReply(fact.reply)
      const { latest } = state
      if (latest === null || term >= latest.term)
        state.latest = latest !== null && term === latest.term ? latest : { term, node: fact.node, fact: fact.n }
      else
        judge.reportViolation(`${fact.node} term ${term} after ${latest.term}`, [latest.fact, fact.n], {
          node: fact.node,
          term,
          later: latest.term,
          leader: latest.node,
        })
    },
  },
  coverage: staleNodesTry,
  sentence: v =>
    `${v['node']} answered a client as leader of term ${v['term']}, after ${v['leader']} had answered as leader of term ${v['later']}.`,
}
