import { texts } from '#text/lesson/sheets/leader-map'
import type { LeaderMapText } from '#text/lesson/sheets/leader-map'
import type { Fact } from '../../../sim/model/facts.ts'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { StudentRound, Worksheet } from '../worksheet.ts'
import { blocksLink } from '../../../faults/effects.ts'
import { foldLeadership } from '../../../missions/election/tracking.ts'
import type { Leadership as LeadershipState } from '../../../missions/election/tracking.ts'
import type { ElectionTypes } from '../../../missions/election/state.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { watchLinks } from '../link-watch.ts'
import { answersSchema, prefillSchema, ROW_COUNT } from './schema.ts'
import type { Answers, LeaderMoment, Leadership, Prefill, Row } from './schema.ts'

/**
 * Finds the first moment of each kind in a round of `election`, and fills any remaining rows with other violated
 * invariants. Returns at most five, in chronological order. A node counts as leader from its first heartbeat until it
 * steps down or crashes.
 */
function findLeaderMoments({ facts, header }: StudentRound): LeaderMoment[] {
  const ids = header.nodes
  const links = watchLinks(ids)
  const roles: LeadershipState = {}
  const paused = new Set<NodeId>()
  const first = new Map<string, LeaderMoment>()
  const recordFirst = (moment: LeaderMoment): void => {
    const category = moment.kind === 'violated' ? moment.invariant : moment.kind
    if (!first.has(category)) first.set(category, moment)
  }
  const leadershipOf = (node: NodeId): Leadership[] => {
    const term = roles[node]?.leaderTerm ?? null
    return term === null ? [] : [{ node, term }]
  }
  let hasLed = false
  for (const fact of facts) {
    const { atMs } = fact
    links.onFact(fact)
    if (fact.kind === 'paused') paused.add(fact.node)
    if (fact.kind === 'resumed' || fact.kind === 'crashed') paused.delete(fact.node)
    if (fact.kind === 'paused' || fact.kind === 'crashed')
      for (const leader of leadershipOf(fact.node)) recordFirst({ kind: fact.kind, atMs, leader })
    if (fact.kind === 'violated') recordFirst({ kind: 'violated', atMs, invariant: fact.invariant })
    if (fact.kind === 'expired' && hasLed) {
      const earlier = first.get('expired')
      if (earlier?.kind === 'expired') earlier.times++
      else recordFirst({ kind: 'expired', atMs, times: 1 })
    }
    const change = foldLeadership(roles, fact as Fact<ElectionTypes>)
    if (change?.kind !== 'became-leader') continue
    hasLed = true
    const newLeader = { node: change.node, term: change.term }
    for (const other of ids.filter(id => id !== newLeader.node && !paused.has(id)).flatMap(leadershipOf)) {
      const [old, next] = other.term <= newLeader.term ? [other, newLeader] : [newLeader, other]
      recordFirst({
        kind: 'two-leaders',
        atMs,
        old,
        next,
        isPartitioned: links.effects(next.node, old.node).some(blocksLink),
      })
    }
  }
  const moments = [...first.values()]
  const extraViolations = moments.filter(({ kind }) => kind === 'violated').slice(1)
  return [...moments.filter(moment => !extraViolations.includes(moment)), ...extraViolations]
    .slice(0, ROW_COUNT)
    .toSorted((a, b) => a.atMs - b.atMs)
}

/** Returns the key that identifies a row's failure mode, or an empty list if it names none. */
function failureModeKey({ failureMode, other }: Row): string[] {
  if (failureMode !== 'other') return failureMode === null ? [] : [failureMode]
  return hasContent(other) ? [`other ${other.trim().toLowerCase()}`] : []
}

/** Worksheet: name five failure modes of a leader-based cluster, each with a measurable symptom. */
export const leaderMapWorksheet: Worksheet<Prefill, Answers, LeaderMapText> = {
  id: 'leader-map',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    moments: [
      {
        kind: 'two-leaders',
        atMs: 71_000,
        old: { node: 'A', term: 3 },
        next: { node: 'D', term: 4 },
        isPartitioned: true,
      },
      { kind: 'paused', atMs: 112_000, leader: { node: 'D', term: 4 } },
      { kind: 'crashed', atMs: 168_000, leader: { node: 'B', term: 5 } },
      { kind: 'expired', atMs: 190_000, times: 4 },
    ],
  },
  prefill(round) {
    const moments = findLeaderMoments(round)
    return moments.length === 0 ? null : { moments }
  },
  blank: () => ({
    rows: Array.from({ length: ROW_COUNT }, () => ({ failureMode: null, other: '', symptom: '', observer: null })),
  }),
  evaluate: (_prefill, { rows }) => [
    atLeastCriterion('ways', new Set(rows.flatMap(failureModeKey)).size, ROW_COUNT, 'minimum'),
    atLeastCriterion('signs', rows.filter(({ symptom }) => hasContent(symptom)).length, ROW_COUNT, 'minimum'),
    atLeastCriterion('watchers', rows.filter(({ observer }) => observer !== null).length, ROW_COUNT, 'target'),
  ],
  text: texts,
  exampleAnswers: ({ otherWay, symptoms }) => ({
    rows: [
      { failureMode: 'two-leaders', other: '', symptom: symptoms.twoLeaders, observer: 'peer' },
      { failureMode: 'slow-leader', other: '', symptom: symptoms.slowLeader, observer: 'operator' },
      { failureMode: 'lost-write', other: '', symptom: symptoms.lostWrite, observer: 'client' },
      { failureMode: 'other', other: otherWay, symptom: symptoms.other, observer: 'peer' },
      { failureMode: 'old-copies', other: '', symptom: symptoms.oldCopies, observer: 'leader' },
    ],
  }),
}
