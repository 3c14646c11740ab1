import type { Position } from '#shared/sim/model/shown/position.ts'
import type { Shape } from '#shared/sim/model/types.ts'

/** Returns a three-node start position that equals the mission's initial state, apart from the overrides. */
export const madeUp = <S extends Shape = Shape>(own: Partial<Position<S>>): Position<S> => ({
  title: 'Made up',
  brief: 'Play.',
  runbook: [],
  nodes: 3,
  minutes: 1,
  seats: ['A'],
  state: (_id, fresh) => fresh,
  chaos: [],
  closing: {
    question: 'What happened?',
    answer: 'Nothing.',
    picture: { legend: '', lost: '', rows: {} },
    watch: () => ({ take: () => {}, ending: () => ({ verdict: 'Nothing.', story: '', lostFrom: {} }) }),
  },
  ...own,
})
