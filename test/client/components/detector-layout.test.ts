import { expect, test } from 'vitest'
import { LINE_HEIGHT, layOut } from '../../../client/components/sheets/views/detector/layout.ts'
import { ARROWS_MAX, WHEN_CHARS_MAX } from '../../../shared/lesson/sheets/detector/shape.ts'
import { drawBetween } from '../../../shared/sim/engine/random.ts'

const WORDS = 'no new heartbeat for 18 s, twice Donaudampfschifffahrtsgesellschaftskapitän and it says so'

test('whatever is typed, each arrow is drawn with all its words, which cover no others and lie between its ends', () => {
  for (let seed = 1; seed <= 100; seed++) {
    let draws = 0
    const pick = (most: number): number => drawBetween(seed, 'machine', draws++, 0, 0, most),
      states = ['a', 'b', 'c', 'd', 'e', 'f'].map((name, place) => (place < 3 || pick(2) > 0 ? name : '')),
      typed = Array.from({ length: pick(ARROWS_MAX) }, () => ({
        from: pick(5),
        to: pick(5),
        when: WORDS.slice(0, pick(WHEN_CHARS_MAX)),
      })),
      whole = typed.filter(({ from, to }) => states[from] !== '' && states[to] !== ''),
      { arrows, height } = layOut({ states, arrows: typed })
    expect(arrows.map(({ from, to, lines }) => `${from}${to}${lines.join('')}`.replaceAll(' ', '')).toSorted()).toEqual(
      whole.map(({ from, to, when }) => `${from}${to}${when}`.replaceAll(' ', '')).toSorted(),
    )
    for (const side of [-1, 1]) {
      let bottom = 0
      for (const { turnY, lines } of arrows.filter(one => one.side === side).toSorted((a, b) => a.turnY - b.turnY)) {
        const half = (Math.max(1, lines.length) * LINE_HEIGHT) / 2
        expect(turnY - half, `seed ${seed}`).toBeGreaterThan(bottom)
        bottom = turnY + half
      }
      expect(bottom).toBeLessThanOrEqual(height)
    }
    for (const { from, to, fromY, turnY, toY } of arrows)
      if (from !== to) expect((turnY - fromY) * (toY - turnY), `seed ${seed}`).toBeGreaterThan(0)
  }
})
