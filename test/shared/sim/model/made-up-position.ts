import type { Position } from '#shared/sim/model/shown/position.ts'
import type { Shape } from '#shared/sim/model/types.ts'

/** A start position of three nodes that is the mission's beginning, but for what is given. */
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
