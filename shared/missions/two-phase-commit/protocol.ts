// Two-phase commit with cooperative termination (Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery
// in Database Systems", 1987, section 7.4). The node that receives a transfer coordinates it, and the others take part.
//
// Phase 1: the coordinator sends PREPARE. A participant that can do its part locks its account, persists a prepared
// record and votes YES. Any other aborts and votes NO.
// Phase 2: the coordinator decides to commit if all vote YES in time, and otherwise to abort. It persists the decision,
// and then sends it to the participants and the client.
//
// Between its YES and the decision a participant is in doubt, and must not decide by itself. It asks all other nodes
// until one knows the decision. If it reaches only nodes that are also in doubt, it is blocked.
//
// Recovery needs only the log. A participant with a prepared record is in doubt again, and asks. A node that is asked
// about a transaction of which it has no record can have sent neither YES nor COMMIT, so it aborts (presumed abort).
// Logs are never truncated, so decisions need no acknowledgement.

import type { ModelDefinition } from '../kit/define-model.ts'
import { ruleBuilder, withoutPersisting } from '../kit/protocol.ts'
import type { ActionDefinitions } from '../kit/protocol.ts'
import { balanceOf, findInDoubt, findPoll, statusOf } from './state.ts'
import type { CommitTypes, Decision, Part, Self } from './state.ts'

type Action = CommitTypes['action']
type Protocol = ModelDefinition<CommitTypes>['protocol']

// Actions. After `sync`, the engine holds back all that a node sends until its log is on disk.

const actions: ActionDefinitions<CommitTypes> = {
  begin: {
    perform({ id, peers, memory, clockMs, timings }, { request }, out) {
      const { transaction, changes } = request.operation
      memory.polls.push({ transaction, awaited: [...peers], dueMs: clockMs + timings.voteTimeoutMs })
      for (const peer of peers)
        out.send(peer, { kind: 'prepare', transaction, coordinator: id, change: changes[peer] ?? 0 })
    },
  },
  prepare: {
    perform({ disk, memory, clockMs }, { part, durable }, out) {
      disk.log.push({ ...part, kind: 'prepared' })
      memory.waitingSinceMs = clockMs
      if (durable) out.sync()
      out.send(part.coordinator, { kind: 'yes', transaction: part.transaction })
    },
  },
  decide: {
    perform(self, { transaction, decision, durable }, out) {
      self.disk.log.push({ kind: decision, transaction })
      if (durable) out.sync()
      const poll = findPoll(self, transaction)
      // Only the coordinator announces its decision.
      if (poll === undefined) return
      self.memory.polls = self.memory.polls.filter(other => other !== poll)
      for (const peer of self.peers) out.send(peer, { kind: decision, transaction })
      const request = self.requests.find(({ operation }) => operation.transaction === transaction)
      if (request !== undefined) out.reply(request, { kind: decision, transaction })
    },
  },
  send: { perform: (_self, { to, body }, out) => out.send(to, body) },
  'request-decision': {
    perform({ memory, clockMs }, { transaction, from }, out) {
      memory.waitingSinceMs = clockMs
      for (const node of from) out.send(node, { kind: 'decision-request', transaction })
    },
  },
}

// Rules

const rule = ruleBuilder<CommitTypes>()

const decide = (transaction: string, decision: Decision): Action => ({
  kind: 'decide',
  transaction,
  decision,
  durable: true,
})

const onVoteTimeout = (decision: Decision) =>
  rule({
    on: ['timer votes'],
    category: 'decision',
    act: ({ memory, clockMs }) =>
      memory.polls.filter(({ dueMs }) => dueMs <= clockMs).map(({ transaction }) => decide(transaction, decision)),
  })

/** Returns a rule that applies to a participant in doubt. */
const whenInDoubt = (trigger: 'timer decision' | 'start', act: (part: Part, self: Self) => Action) =>
  rule({
    on: [trigger],
    category: 'decision',
    act(self) {
      const part = findInDoubt(self)
      return part === undefined ? [] : [act(part, self)]
    },
  })

const rules = {
  begin: rule({
    on: ['request'],
    category: 'handler',
    act: (_self, { request }) => [{ kind: 'begin', request: request.n }],
  }),
  vote: rule({
    on: ['message prepare'],
    category: 'decision',
    // A participant votes once, and not at all after it has aborted.
    when: (self, { message }) => statusOf(self, message.body.transaction) === undefined,
    act(self, { message: { from, body } }) {
      const { transaction, change } = body
      return findInDoubt(self) === undefined && balanceOf(self) + change >= 0
        ? [{ kind: 'prepare', part: body, durable: true }]
        : [decide(transaction, 'abort'), { kind: 'send', to: from, body: { kind: 'no', transaction } }]
    },
  }),
  commit: rule({
    on: ['message yes'],
    category: 'decision',
    when: (self, { message }) => findPoll(self, message.body.transaction)?.awaited.length === 0,
    act: (_self, { message }) => [decide(message.body.transaction, 'commit')],
  }),
  abort: rule({
    on: ['message no'],
    category: 'decision',
    when: (self, { message }) => findPoll(self, message.body.transaction) !== undefined,
    act: (_self, { message }) => [decide(message.body.transaction, 'abort')],
  }),
  'vote-timeout': onVoteTimeout('abort'),
  learn: rule({
    on: ['message commit', 'message abort'],
    category: 'handler',
    act(self, { message: { body } }) {
      const status = statusOf(self, body.transaction)
      // Without a prepared record, a participant has nothing that it could commit.
      if (status === undefined) return [decide(body.transaction, 'abort')]
      return status === 'prepared' ? [decide(body.transaction, body.kind)] : []
    },
  }),
  'decision-timeout': whenInDoubt('timer decision', ({ transaction }, { peers }) => ({
    kind: 'request-decision',
    transaction,
    from: peers,
  })),
  answer: rule({
    on: ['message decision-request'],
    category: 'handler',
    act(self, { message: { from, body } }) {
      const { transaction } = body
      const status = statusOf(self, transaction)
      if (status === 'prepared' || findPoll(self, transaction) !== undefined) return []
      const answer: Action = { kind: 'send', to: from, body: { kind: status ?? 'abort', transaction } }
      return status === undefined ? [decide(transaction, 'abort'), answer] : [answer]
    },
  }),
}

/** In basic two-phase commit, a participant asks only the coordinator. That is as safe, but blocks more often. */
export const withoutCooperation = {
  'decision-timeout': whenInDoubt('timer decision', ({ transaction, coordinator }) => ({
    kind: 'request-decision',
    transaction,
    from: [coordinator],
  })),
}

// Misconceptions: plausible but wrong changes to the rules.

const flaw = (replaces: Protocol['misconceptions'][string]['replaces']) =>
  ({ replaces, violates: ['atomicity'], heldBy: 'all' }) as const

const abortAlone = ({ transaction }: Part): Action => decide(transaction, 'abort')

const misconceptions = {
  'timeout-aborts': flaw({ 'decision-timeout': whenInDoubt('timer decision', abortAlone) }),
  // Recovery rolls back a prepared transaction like any other that has not committed.
  'restart-aborts': flaw({ 'roll-back': whenInDoubt('start', abortAlone) }),
  'silence-means-yes': flaw({ 'vote-timeout': onVoteTimeout('commit') }),
  'unsynced-vote': flaw({ vote: withoutPersisting(rules.vote) }),
  'unsynced-decision': flaw({
    commit: withoutPersisting(rules.commit),
    abort: withoutPersisting(rules.abort),
    'vote-timeout': withoutPersisting(rules['vote-timeout']),
  }),
}

const subject = ({ transaction }: CommitTypes['message']): string => transaction

export const protocol: Protocol = {
  initialState: ({ clockMs }) => ({ disk: { log: [] }, memory: { polls: [], waitingSinceMs: clockMs } }),
  immutableLists: ['log'],
  messages: {
    prepare: { family: 'ask', subject },
    yes: { family: 'answer', subject },
    no: { family: 'answer', subject, isHollow: () => true },
    commit: { family: 'order', subject },
    abort: { family: 'order', subject, isHollow: () => true },
    'decision-request': { family: 'ask', subject },
  },
  onDelivery(self, from, { kind, transaction }) {
    const poll = findPoll(self, transaction)
    if (kind === 'yes' && poll !== undefined) poll.awaited = poll.awaited.filter(node => node !== from)
  },
  timers: self => ({
    votes: self.memory.polls[0]?.dueMs ?? null,
    decision: findInDoubt(self) === undefined ? null : self.memory.waitingSinceMs + self.timings.decisionTimeoutMs,
  }),
  actions,
  rules,
  misconceptions,
}
