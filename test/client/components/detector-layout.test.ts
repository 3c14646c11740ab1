import { expect, test } from 'vitest'
import { LINE_HEIGHT, layOutStateMachine } from '#client/components/sheets/views/detector.tsx'
import { ARROWS_MAX, ARROW_CONDITION_CHARS_MAX } from '#shared/lesson/sheets/detector/schema.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'

const SAMPLE_TEXT = 'no new heartbeat for 18 s, twice Donaudampfschifffahrtsgesellschaftskapitän and it says so'

test('draws every arrow with its full label, between its ends and without overlaps', () => {
  for (let seed = 1; seed <= 100; seed++) {
    let draws = 0
    const pick = (max: number): number => drawBetween(seed, 'machine', draws++, 0, 0, max)
    const states = ['a', 'b', 'c', 'd', 'e', 'f'].map((name, index) => (index < 3 || pick(2) > 0 ? name : ''))
    const typed = Array.from({ length: pick(ARROWS_MAX) }, () => ({
      from: pick(5),
      to: pick(5),
      when: SAMPLE_TEXT.slice(0, pick(ARROW_CONDITION_CHARS_MAX)),
    }))
    const connected = typed.filter(({ from, to }) => states[from] !== '' && states[to] !== '')
    const { arrows, height } = layOutStateMachine({ states, arrows: typed })
    expect(
      arrows.map(({ from, to, lines }) => `${from}${to}${lines.join('')}`.replaceAll(/\s/g, '')).toSorted(),
    ).toEqual(connected.map(({ from, to, when }) => `${from}${to}${when}`.replaceAll(/\s/g, '')).toSorted())
    for (const side of [-1, 1]) {
      let bottom = 0
      for (const { labelY, lines } of arrows
        .filter(arrow => arrow.side === side)
        .toSorted((a, b) => a.labelY - b.labelY)) {
        const half = (Math.max(1, lines.length) * LINE_HEIGHT) / 2
        expect(labelY - half, `seed ${seed}`).toBeGreaterThan(bottom)
        bottom = labelY + half
      }
      expect(bottom).toBeLessThanOrEqual(height)
    }
    for (const [index, arrow] of arrows.entries())
      for (const other of arrows
        .slice(index + 1)
        .filter(({ side, laneX }) => side === arrow.side && laneX === arrow.laneX))
        expect(
          Math.max(arrow.fromY, arrow.toY) < Math.min(other.fromY, other.toY) ||
            Math.max(other.fromY, other.toY) < Math.min(arrow.fromY, arrow.toY),
          `seed ${seed}: two arrows share a lane`,
        ).toBe(true)
    for (const { fromY, labelY, toY } of arrows.filter(({ from, to }) => from !== to))
      expect((labelY - fromY) * (toY - labelY), `seed ${seed}`).toBeGreaterThan(0)
  }
})
