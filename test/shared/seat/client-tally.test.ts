import { expect, test } from 'vitest'
import { addToTally, EMPTY_TALLY } from '#shared/seat/client-tally.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { partial } from '../../helpers/partial.ts'

const redirected: VisibleFact = { kind: 'redirected', atMs: 0, request: 1, to: 'B' }
const replied: VisibleFact = { kind: 'replied', atMs: 0, request: 1, reply: { kind: 'some' } }

test.each<[string, VisibleFact, Partial<Mission['workload']>, object]>([
  ['a refusal as declined', replied, { outcome: () => 'refused' }, { declined: 1 }],
  ['a redirect apart from refusals', redirected, {}, { redirected: 1 }],
  ['a routine redirect as nothing', redirected, { redirectsAreRoutine: true }, {}],
  ['a timeout as a client that gave up', { kind: 'expired', atMs: 0, request: 1 }, {}, { gaveUp: 1 }],
])('addToTally counts %s', (_, fact, workload, counted) => {
  expect(addToTally(partial<Mission>({ workload }), EMPTY_TALLY, fact)).toEqual({ ...EMPTY_TALLY, ...counted })
})
