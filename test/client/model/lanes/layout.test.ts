import { describe, expect, test } from 'vitest'
import { layOutLanes, placeBands } from '#client/model/lanes/layout.ts'
import type { Overview } from '#client/model/lanes/overview.ts'

const bandsOf = (...spans: [number, number][]) => spans.map(([fromMs, toMs]) => ({ fromMs, toMs }))

describe('placeBands', () => {
  test('lets bands share a row only if they do not overlap, at their least width', () => {
    const rowsAt = (msPerUnit: number) =>
      placeBands(bandsOf([0, 10], [5, 20], [10, 12]), msPerUnit, 3).map(({ row }) => row)
    expect(rowsAt(1)).toEqual([0, 1, 0])
    expect(rowsAt(2)).toEqual([0, 1, 2])
  })

  test('joins a band that finds no free row to the one that ends first', () => {
    const bands = bandsOf([0, 10], [1, 11], [2, 12])
    expect(placeBands(bands, 0, 2)).toMatchObject([
      { toMs: 12, others: [bands[2]] },
      { row: 1, toMs: 11, others: [] },
    ])
  })
})

describe('layOutLanes', () => {
  const state = (fromMs: number, toMs: number) =>
    ({ id: `s${fromMs}`, fromMs, toMs, fill: 'full', text: 'T3 leader', shortText: 'T3' }) as const
  const overview: Overview = {
    endMs: 100_000,
    faults: [],
    lanes: ['A', 'B'].map(node => ({
      node,
      states: [state(0, 1_000), state(1_000, 5_000), state(5_000, 100_000)],
      interceptedMs: [],
      mistakes: node === 'A' ? [] : [{ id: 'm', atMs: 7_000, text: 'Voted twice' }],
    })),
    shades: [],
    violations: [],
    requests: Array.from({ length: 2_000 }, (_, n) => ({ id: '', atMs: (n * n) / 40, isServed: n % 4 > 0 })),
  }
  const { bars, marks } = layOutLanes(overview, { width: 900 })

  test('shortens a label that does not fit, or else omits it', () => {
    expect(bars.slice(0, 3).map(({ label }) => label?.text)).toEqual([undefined, 'T3', 'T3 leader'])
  })

  test('moves a label from under a mistake', () => {
    const mistake = marks.find(({ kind }) => kind === 'mistake')!
    expect(bars.at(-1)!.label!.x).toBeGreaterThan(mistake.x + mistake.width / 2)
  })

  test('lets a harmful mistake stand for the harmless ones that it touches', () => {
    const mistakes = [1_000, 1_100].map(atMs => ({ id: String(atMs), atMs, text: '', isHarmful: atMs > 1_000 }))
    const layout = layOutLanes(
      { ...overview, lanes: [{ node: 'A', states: [], mistakes, interceptedMs: [] }] },
      { width: 900 },
    )
    expect(layout.marks[0]).toMatchObject({ kind: 'harm', id: '1100', count: 2 })
  })

  test('counts marks together until none touch, and loses none', () => {
    const served = marks.filter(({ kind }) => kind === 'served')
    expect(served.reduce((sum, { count }) => sum + count, 0)).toBe(1_500)
    const gaps = served.slice(1).map(({ x, width }, n) => x - width / 2 - served[n]!.x - served[n]!.width / 2)
    expect(Math.min(...gaps)).toBeGreaterThan(0)
  })

  test('shortens a long name, so that a phone keeps most of its width for the round', () => {
    const { headings, track } = layOutLanes(overview, { width: 340, names: { A: 'Wolfeschlegelsteinhausen' } })
    expect(headings[0]!.text).toMatch(/^A Wolf.*…$/)
    expect(track.width).toBeGreaterThan(200)
  })
})
