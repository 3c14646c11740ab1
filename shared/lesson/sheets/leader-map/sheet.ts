import { hasContent } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { LeaderMapText } from './en.ts'
import { findLeaderMoments } from './moments.ts'
import { ROWS, answersSchema, prefillSchema } from './shape.ts'
import type { Answers, Prefill, Row } from './shape.ts'

/** Returns the key that identifies a row's failure mode, or an empty list if it names none. */
function failureModeKey({ failureMode, other }: Row): string[] {
  if (failureMode !== 'other') return failureMode === null ? [] : [failureMode]
  return hasContent(other) ? [`other ${other.trim().toLowerCase()}`] : []
}

/** Worksheet: name five failure modes of a leader-based cluster, each with a measurable symptom. */
export const leaderMap: Worksheet<Prefill, Answers, LeaderMapText> = {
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
    rows: Array.from({ length: ROWS }, () => ({ failureMode: null, other: '', symptom: '', observer: null })),
  }),
  evaluate: (_prefill, { rows }) => [
    atLeast('ways', new Set(rows.flatMap(failureModeKey)).size, ROWS, 'minimum'),
    atLeast('signs', rows.filter(({ symptom }) => hasContent(symptom)).length, ROWS, 'minimum'),
    atLeast('watchers', rows.filter(({ observer }) => observer !== null).length, ROWS, 'target'),
  ],
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
