// Acceptors that ignore their promises, and ballots that are not unique (Lamport, "Paxos Made Simple", 2001).

import { texts as t } from '#text/puzzles/paxos'
import { formatByKind } from '../../i18n/message.ts'
import type { RuleDefinition } from '../../missions/kit/protocol.ts'
import type { Gate, PaxosTypes, Proposal } from '../../missions/paxos/state.ts'
import { fail } from '../../sim/model/assert.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, ReplyCondition } from '../puzzle.ts'

// The mission's ballot 23 is C's in round 2. The puzzles show only the round, and the fix adds the proposer.
const roundOf = (ballot: number): number => Math.floor(ballot / 10)
const formatRound = (ballot: number): string => String(roundOf(ballot))
const formatUnique = (ballot: number): string => `${roundOf(ballot)}${NODE_IDS[(ballot % 10) - 1]}`

function labelsWith(formatBallot: (ballot: number) => string): PuzzleLabels<PaxosTypes> {
  const formatProposal = ({ value, ballot }: Proposal): string => `${t.gates[value]} ${formatBallot(ballot)}`
  return {
    state({ disk: { acceptorStates } }) {
      const [acceptor] = acceptorStates
      if (acceptor === undefined) return { label: t.labels.empty, tone: 'idle' }
      const { accepted, promisedBallot } = acceptor
      const promised = t.labels.promised({ ballot: formatBallot(promisedBallot) })
      if (accepted === null) return { label: promised, tone: 'idle' }
      const isLatest = formatBallot(accepted.ballot) === formatBallot(promisedBallot)
      return {
        label: isLatest ? formatProposal(accepted) : `${formatProposal(accepted)}, ${promised}`,
        tone: accepted.value === 'north' ? 'active' : 'rival',
      }
    },
    message(body) {
      if (body.kind === 'accept' || body.kind === 'chosen') return formatProposal(body)
      if (body.kind === 'promise' && body.accepted) return t.labels.report({ proposal: formatProposal(body.accepted) })
      return formatByKind(t.labels.messages, { kind: body.kind, ballot: formatBallot(body.ballot) })
    },
    request: ({ requestedValue }) => t.labels.request({ gate: t.gates[requestedValue] }),
    reply: ({ value }) => t.gates[value],
  }
}

/** Makes an acceptor's rule apply unless the request's round is below that of the promise. */
const comparingRounds = (rule: RuleDefinition<PaxosTypes> = fail('no such rule')): RuleDefinition<PaxosTypes> => ({
  ...rule,
  when: ({ disk }, event) =>
    event.on === 'message' &&
    !event.message.handled &&
    roundOf(event.message.body.ballot) >= roundOf(disk.acceptorStates[0]?.promisedBallot ?? 0),
})

/** Announcing the chosen value is only an optimisation, which would need a fifth printed rule. */
const NO_ANNOUNCEMENT = { announce: null }

const assignGate = (requestedValue: Gate) => ({ kind: 'assign-gate', flight: 1, requestedValue }) as const

const getsGate = (client: number, value: Gate): ReplyCondition<PaxosTypes> => ({
  text: t.conditions[value === 'north' ? 'north' : 'south'],
  question: t.question({ client: client + 1 }),
  client,
  reply: { value },
  label: t.gates[value],
})

/** The node that completed the majority for north had already promised the higher ballot of south. */
function explainBrokenPromise(win: Evidence<PaxosTypes>): Explanation | undefined {
  const [counted] = win.delivered('accepted', 'A')
  const at = win.sent('accepted').find(({ message }) => message === counted?.message)
  if (at === undefined || at.body.value !== 'north') return undefined
  const ballot = roundOf(at.body.ballot)
  const promised = roundOf(win.stateBefore(at).disk.acceptorStates[0]?.promisedBallot ?? 0)
  const isForSouth = win.sent('accept').some(({ body }) => body.value === 'south' && roundOf(body.ballot) === promised)
  if (promised <= ballot || !isForSouth) return undefined
  return { at, flaw: t.rules.acceptAll, text: t.brokenPromise, values: { ballot, promised } }
}

/** Both proposers used ballot 1, and no other. */
function explainSameBallot(win: Evidence<PaxosTypes>): Explanation | undefined {
  const [at] = win.sent('prepare', 'C')
  if (at === undefined || win.sent('prepare').some(({ body }) => roundOf(body.ballot) !== 1)) return undefined
  return { at, flaw: t.rules.prepare, text: t.sameBallot }
}

export const brokenPromise = defineSeries<PaxosTypes>({
  missionId: 'paxos',
  setup: {
    durationMs: 15_000,
    // C's request comes after both promises reach A, yet early enough for C's bar to show its own promise.
    latenciesMs: [2_000, 2_200],
    replaces: () => NO_ANNOUNCEMENT,
    requests: [
      { atMs: 1_000, node: 'A', operation: assignGate('north') },
      { atMs: 5_500, node: 'C', operation: assignGate('south') },
    ],
    tools: { drop: 0, delay: 4_000 },
    conditions: [getsGate(0, 'north'), getsGate(1, 'south')],
    invariant: 'agreement',
    rules: [t.rules.prepare, t.rules.promise, t.rules.propose, t.rules.acceptAll],
    legend: t.legend,
    labels: labelsWith(formatRound),
  },
  puzzles: [
    {
      id: 'broken-promise',
      misconceptions: ['last-letter-wins'],
      attack: ['delay A>B accept 1.11 #1'],
      explain: win => explainBrokenPromise(win) ?? explainSameBallot(win),
      text: t.brokenPromise,
    },
    {
      id: 'same-ballot',
      replaces: ({ rules }) => ({
        ...NO_ANNOUNCEMENT,
        promise: comparingRounds(rules['promise']),
        accept: comparingRounds(rules['accept']),
      }),
      rules: [t.rules.prepare, t.rules.promise, t.rules.propose, t.rules.accept],
      attack: ['drop A>C prepare 1.11 #1', 'delay A>B accept 1.11 #1'],
      explain: explainSameBallot,
      text: t.sameBallot,
    },
  ],
  fix: {
    replaces: () => NO_ANNOUNCEMENT,
    rules: [t.rules.prepareUnique, t.rules.promise, t.rules.propose, t.rules.accept],
    labels: labelsWith(formatUnique),
  },
  ending: t.ending,
  source: {
    title: 'Leslie Lamport: Paxos Made Simple',
    url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
  },
})
