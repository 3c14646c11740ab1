import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/truetime/index.ts'
import { tierOf } from '../../../missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('compares a low timestamp with that of the earlier write', () => {
    expect(botSentences(mission, { rules: 'middle', seed: 231, nodes: 6, chaos: 'random' })).toEqual([
      'Client 5 wrote v = 28, and node C acknowledged it with timestamp 110.',
      'When the write arrived, node A placed true time between 106 and 115; its last used timestamp was 101.',
      'Node A chose timestamp 110, although true time could already be 115.',
      'A timestamp inversion: C acknowledged a write with timestamp 110, but a later request got 110 at A.',
      'Had A taken latest, the write would have got timestamp 115, above the earlier write’s 110.',
    ])
  })

  test('shows the version in commit wait that a read skipped', () => {
    expect(botSentences(mission, { rules: 'skips-pending', seed: 660, nodes: 5 })).toEqual([
      'The read’s timestamp was 106, and node A had 26 at timestamp 88 and 27 at timestamp 105 (in commit wait).',
      'Node A returned 26, although the version at 106 was 27.',
      'An inconsistent snapshot: a read of x at 106 returned 26, and missed 27 with timestamp 105.',
      'Had A waited for 27 to commit, client 1 would have read 27 instead of 26.',
    ])
  })

  test('shows commit wait in a safe round', () => {
    expect(botSentences(mission, { rules: 'good', seed: 1, nodes: 7, durationMs: 60_000 })).toEqual([
      'At A, C and E, the clock gains 90 ms a second.',
      'The write had timestamp 105, and node A placed true time between 106 (earliest) and 114 (latest).',
      'Node A committed the write only when its earliest had passed 105.',
      'Whatever starts after this reply gets a higher timestamp, at any node: an uncertain clock costs waiting time, but not consistency.',
    ])
  })
})
