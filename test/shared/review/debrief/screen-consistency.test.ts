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
