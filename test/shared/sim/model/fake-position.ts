import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'

/** Returns a three-node start position that equals the mission's initial state, apart from the overrides. */
export const fakePosition = <S extends MissionTypes = MissionTypes>(
  overrides: Partial<StartPosition<S>>,
): StartPosition<S> => ({
  title: 'Made up',
  brief: 'Play.',
  cues: {},
  nodes: 3,
  minutes: 1,
  seats: ['A'],
  initialState: (_id, initial) => initial,
  faultPlan: [],
  closing: {
    question: 'What happened?',
    answer: 'Nothing.',
    picture: { legend: '', lost: '', rows: {} },
    watch: () => ({ onFact: () => {}, outcome: () => ({ verdict: 'Nothing.', story: '', lostFrom: {} }) }),
  },
  ...overrides,
})
