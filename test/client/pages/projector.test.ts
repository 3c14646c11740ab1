import { expect, test } from 'vitest'
import {
  describeBrokenAssumption,
  describeLargeClass,
  describeQuestion,
  describeResults,
  describeSafety,
  describeSharedFaults,
} from '#client/pages/projector/chart.tsx'
import { noteOf } from '#client/pages/projector/chart-layout.ts'
import { ServedShares } from '#client/pages/projector/served-shares.tsx'
import { missions } from '#shared/missions/index.ts'
import { INITIAL_RESULT } from '../../shared/analysis/results.ts'

const result = { ...INITIAL_RESULT, name: 'Heron', addedFaultCount: 0 }
const safe = { ...result, safety: { ...result.safety, isExercised: true } }

test('names a broken assumption on the projector, and does not call its cluster safe', () => {
  const broken = { ...result, safety: { ...result.safety, brokenAssumption: 'bounded-drift' } }
  expect(describeSafety({ round: 2, clusters: [result, broken] })).toBe(
    '1 of 2 clusters had an excused violation in round 2',
  )
  expect(describeBrokenAssumption([result, broken], missions['lease'])).toBe('Broken assumption: bounded clock drift.')
  expect(describeBrokenAssumption([result], missions['lease'])).toBeUndefined()
})

test('says when no invariant was exercised, on the projector', () => {
  const exercised = { ...result, safety: { causes: 0, violations: 0, isExercised: true } }
  expect(describeResults({ round: 1, clusters: [exercised] }, null)).toBe('')
  expect(describeResults({ round: 1, clusters: [exercised, result] }, null)).toBe('Not tested: 1.')
})

test('calls a cluster that was not tested neither safe nor unsafe', () => {
  expect(describeSafety({ round: 1, clusters: [safe, result] })).toBe('1 of 2 clusters was safe in round 1')
  expect(describeSafety({ round: 1, clusters: [result] })).toBe('Round 1 did not test the cluster')
  expect(describeQuestion([result], false, true)).not.toContain('safe')
  expect(describeResults({ round: 2, clusters: [safe] }, { round: 1, clusters: [result] })).toBe('')
})

test('asks what caused a violation in a round that ended early, and else calls that round no test', () => {
  const short = (causes: number) => ({ ...result, safety: { ...safe.safety, causes, isTooShort: true } }) as const
  expect(describeQuestion([short(2), short(0)], false, true)).toMatch(/^What caused a violation/)
  expect(describeQuestion([short(0)], false, true)).toMatch(/a round that tests/)
})

test('names the lucky cluster in the question about it', () => {
  const violated = { ...result, safety: { causes: 1, violations: 2, isExercised: true } }
  const lucky = { ...result, name: 'Avocet', safety: { ...result.safety, isLucky: true } } as const
  expect(describeQuestion([violated, lucky], false, true)).toMatch(/^Avocet was safe despite an unsafe answer/)
})

test.each([
  [{ causes: 0, violations: 0, isExercised: true }, ''],
  [{ causes: 0, violations: 0, isExercised: false }, 'Not tested'],
  [{ causes: 1, violations: 2, isExercised: true }, ''],
])('notes beside the mark of %j only what its row does not say', (safety, note) => {
  expect(noteOf({ ...result, safety })).toBe(note)
})

test('shows availability but no safety while the result is hidden', () => {
  const cluster = { name: 'Heron', seats: [], recording: null, availability: { served: 1, ended: 4 } }
  const hidden = JSON.stringify(ServedShares({ clusters: [{ ...cluster, result: null }] }))
  expect(hidden).toContain('25%')
  expect(hidden).not.toContain('Not tested')
  expect(JSON.stringify(ServedShares({ clusters: [{ ...cluster, result }] }))).toContain('Not tested')
})

test('sums up the clients of a large class by requests, with the highest and the lowest share', () => {
  const clusters = Array.from({ length: 21 }, (_, index) => {
    const availability = index === 0 ? { served: 0, ended: 20 } : { served: 3, ended: 4 }
    return { name: 'Heron', seats: [], recording: null, result: null, availability }
  })
  expect(JSON.stringify(ServedShares({ clusters }))).toMatch(/Overall.*"60%".*Highest.*"75%".*Lowest.*"0%"/)
})

test('asks about liveness if every cluster was safe in a mission that discusses it', () => {
  const violated = { ...result, safety: { ...result.safety, causes: 1 } }
  expect(describeQuestion([safe], false, true, true)).toContain('liveness')
  expect(describeQuestion([safe, violated], false, true, true)).not.toContain('liveness')
})

test('counts the lucky clusters of a large class', () => {
  const lucky = { ...result, safety: { ...result.safety, isLucky: true } } as const
  expect(describeLargeClass([lucky, safe, result])).toContain('Safe but risky: 1.')
})

test('recalls the previous round of a single cluster in words, and of several as a count', () => {
  const violated = { ...result, safety: { causes: 1, violations: 1, isExercised: true } }
  const recall = (...clusters: Parameters<typeof describeResults>[0]['clusters']): string =>
    describeResults({ round: 2, clusters: [safe] }, { round: 1, clusters })
  expect(recall(violated)).toBe('In round 1 the cluster had a violation.')
  expect(recall(safe)).toBe('In round 1 the cluster was safe.')
  expect(recall(safe, violated, safe)).toBe('In round 1, 2 of 3 were safe.')
})

test('warns that availability is not comparable if only one round had extra faults', () => {
  const safety = { ...result.safety, isExercised: true }
  const roundWith = (round: number, addedFaultCount: number) => ({
    round,
    clusters: [{ ...result, safety, addedFaultCount }],
  })
  expect(describeResults(roundWith(2, 0), roundWith(1, 1))).toContain('cannot be compared')
  expect(describeResults(roundWith(2, 1), roundWith(1, 1))).not.toContain('cannot be compared')
})

test('says in which round every cluster got extra faults', () => {
  const roundWith = (round: number, ...counts: number[]) => ({
    round,
    clusters: counts.map(addedFaultCount => ({ ...result, addedFaultCount })),
  })
  expect(describeSharedFaults(roundWith(2, 0, 0), roundWith(1, 1, 1))).toBe('Round 1 had extra faults')
  expect(describeSharedFaults(roundWith(2, 1, 1), roundWith(1, 1, 1))).toContain('Both rounds')
  expect(describeSharedFaults(roundWith(2, 1, 0), null)).toBeNull()
})
