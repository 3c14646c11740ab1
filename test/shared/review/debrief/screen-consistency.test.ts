import { expect, test } from 'vitest'
import { inputsOf } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from './students.ts'

const election = missions['election']!

test('never offers a bet that cannot be settled before the round ends', { tags: 'slow' }, () => {
  const leftMs = Array.from({ length: 12 }, (_, seed) =>
    inputsOf(playWithStudents(election, { seed, seats: [0, 1, 2], durationMs: 100_000 }).recording).flatMap(input =>
      input.kind === 'bet'
        ? 100_000 - (input.atMs - 3_000) - (election.play.bets[input.bet]!.offsetMs?.(input.values) ?? 0)
        : [],
    ),
  ).flat()
  expect(leftMs.length).toBeGreaterThan(12)
  expect(Math.min(...leftMs)).toBeGreaterThanOrEqual(0)
})

test('a follower suspects only the leader', () => {
  let silent = 0
  playWithStudents(election, {
    seed: 3,
    seats: [0],
    onFact({ kind, node }, sim) {
      if (kind !== 'timer') return
      const self = sim.self(sim.ids.indexOf(node))
      const { statePanel, peers } = election.view.student(self)
      const others = statePanel[0]?.value === 'Leader' ? [] : Object.values(peers)
      silent += others.filter(({ belief, lastHeardAtMs }) => belief === 'silent' && lastHeardAtMs !== null).length
      expect(others.filter(peer => peer.belief === 'suspected' && !peer.note?.startsWith('leads'))).toEqual([])
    },
  })
  expect(silent).toBeGreaterThan(0)
})
