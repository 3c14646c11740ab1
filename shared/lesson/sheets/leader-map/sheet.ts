import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { LeaderMapText } from './en.ts'
import { leaderMoments } from './moments.ts'
import { ROWS, answersShape, givenShape } from './shape.ts'
import type { Answers, Given, Row } from './shape.ts'

/** Returns the key that identifies a row's failure mode, or an empty list if it names none. */
function wayOf({ what, other }: Row): string[] {
  if (what !== 'other') return what === null ? [] : [what]
  return isWritten(other) ? [`other ${other.trim().toLowerCase()}`] : []
}

/** Worksheet: name five failure modes of a leader-based cluster, each with a measurable symptom. */
export const leaderMap: Worksheet<Given, Answers, LeaderMapText> = {
  id: 'leader-map',
  givenShape,
  answersShape,
  exampleGiven: {
    moments: [
      { kind: 'two-leaders', atMs: 71_000, old: { node: 'A', term: 3 }, next: { node: 'D', term: 4 }, isCut: true },
      { kind: 'paused', atMs: 112_000, leader: { node: 'D', term: 4 } },
      { kind: 'crashed', atMs: 168_000, leader: { node: 'B', term: 5 } },
      { kind: 'expired', atMs: 190_000, times: 4 },
    ],
  },
  given(round) {
    const moments = leaderMoments(round)
    return moments.length === 0 ? null : { moments }
  },
  blank: () => ({ rows: Array.from({ length: ROWS }, () => ({ what: null, other: '', sign: '', seenBy: null })) }),
  count: (_given, { rows }) => [
    atLeast('ways', new Set(rows.flatMap(wayOf)).size, ROWS, 'minimum'),
    atLeast('signs', rows.filter(({ sign }) => isWritten(sign)).length, ROWS, 'minimum'),
    atLeast('watchers', rows.filter(({ seenBy }) => seenBy !== null).length, ROWS, 'target'),
  ],
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
