import { describe, expect, test } from 'vitest'
import { centerOf } from '#client/model/sequence/geometry.ts'
import { findUnlabelled, layoutSequence } from '#client/model/sequence/layout.ts'
import { xAt } from '#client/model/sequence/time-axis.ts'
import { questionViewOf } from '#shared/review/story/vote.ts'
import { STALE_READ, findOverlaps, message, listLabels } from './examples.ts'

describe('layoutSequence', () => {
  const layout = layoutSequence(STALE_READ)
  const endOf = (id: string) =>
    layout.broadcasts.flatMap(({ arrows }) => arrows).find(arrow => arrow.message.id === id)!.line[1]
  const laneOf = (node: string) => layout.lanes.find(({ lane }) => lane.node === node)!.box

  test.each([
    [1920, 820],
    [1366, 580],
    [680, 500],
    [1366, 330],
  ])('fits all labels into %i by %i without overlap', (width, height) => {
    const fitted = layoutSequence(STALE_READ, { width, height })
    expect(Math.round(fitted.width * fitted.scale)).toBe(width)
    expect(Math.round(fitted.height * fitted.scale)).toBeLessThanOrEqual(height)
    expect(findUnlabelled(fitted)).toEqual([])
    expect(findOverlaps(fitted)).toEqual([])
    expect(
      listLabels(fitted).filter(
        ({ box }) => box.left < 0 || box.top < 0 || box.right > fitted.width || box.bottom > fitted.height,
      ),
    ).toEqual([])
  })

  test('outgrows a phone rather than shrink the text', () => {
    const { width, scale } = layoutSequence(STALE_READ, { width: 390, height: 500 })
    expect(scale).toBeGreaterThan(0.8)
    expect(width * scale).toBeGreaterThan(390)
  })

  test('keeps the order of time', () => {
    const xs = Array.from({ length: 521 }, (_, n) => xAt(layout.axis, n * 100))
    expect([...new Set(xs)].sort((a, b) => a - b)).toEqual(xs)
  })

  test('lets no reply leave a lane for a request that timed out', () => {
    const requests = STALE_READ.requests.map(request => ({ ...request, isUnanswered: true as const }))
    expect(layoutSequence({ ...STALE_READ, requests }).requests[0]!.departure).toBeNull()
    expect(layout.requests[0]!.departure?.[1]).toBe(laneOf(layout.requests[0]!.request.node).top)
  })

  test('compresses a quiet stretch, and says how long it is', () => {
    expect(xAt(layout.axis, 47_000) - xAt(layout.axis, 7_000)).toBeLessThan(layout.width / 5)
    expect(layout.breaks.map(({ text }) => text)).toEqual([expect.stringMatching(/^40\ss$/)])
  })

  test('ends the messages that a partition lost on its zigzag, apart from each other', () => {
    const zigzag = layout.faults[0]!.boxes[0]!
    expect(zigzag.top).toBeGreaterThan(laneOf('B').bottom)
    expect(zigzag.bottom).toBeLessThan(laneOf('C').top)
    expect(endOf('CA 3000')[1]).toBeCloseTo(centerOf(zigzag)[1])
    expect(endOf('CB 3000')[0] - endOf('CA 3000')[0]).toBeGreaterThan(15)
  })

  test('leads a message that outlasted a partition past the end of its zigzag', () => {
    const late = message('C', 'B', 500, 'ack', { isDelayed: true, endMs: 8_000 })
    const { broadcasts, faults } = layoutSequence({ ...STALE_READ, messages: [...STALE_READ.messages, late] })
    const { line, tail } = broadcasts.flatMap(({ arrows }) => arrows).find(arrow => arrow.message === late)!
    const zigzag = faults[0]!.boxes[0]!
    expect(line[1][1]).toBeGreaterThan(zigzag.bottom)
    expect(tail?.[0][0]).toBeGreaterThan(zigzag.right)
    expect(tail?.[1][1]).toBeLessThan(zigzag.top)
  })

  test('names the sides of a partition whose lanes are not adjacent', () => {
    const lanes = [0, 2, 1, 3, 4].map(index => STALE_READ.lanes[index]!)
    expect(layoutSequence({ ...STALE_READ, lanes }).faults[0]!.fault.label).toBe('partition A B | C D E')
  })

  test('ends a message to a crashed node at its bar', () => expect(endOf('AE 48000')[1]).toBe(laneOf('E').top))

  test('ends a message that was singled out on the way', () =>
    expect(endOf('AD 48000')[1]).toBeLessThan(laneOf('D').top - 10))

  test('gives the messages of a broadcast one label', () =>
    expect(listLabels(layout).filter(({ text }) => text === 'x?')).toHaveLength(1))

  test('makes room for a request that is answered at once', () => {
    const requests = STALE_READ.requests.map(request => ({ ...request, fromMs: request.toMs }))
    const instant = layoutSequence({ ...STALE_READ, requests })
    for (const { box } of instant.requests) expect(box.right - box.left).toBeGreaterThan(100)
  })

  test('labels the state at a mark among more states than fit', () => {
    const states = Array.from({ length: 70 }, (_, n) => ({
      fromMs: n * 730,
      label: `term ${n}`,
      tone: 'idle' as const,
    }))
    const busy = layoutSequence({ ...STALE_READ, lanes: STALE_READ.lanes.with(0, { node: 'A', role: null, states }) })
    expect(listLabels(busy).map(({ text }) => text)).toContain('term 68')
  })

  describe('with several other mistakes just before its own', () => {
    const others = [49_997, 49_998, 49_999].map(
      atMs => ({ id: `${atMs}`, kind: 'related', node: 'A', atMs, label: 'other mistake' }) as const,
    )
    const messy = layoutSequence({ ...STALE_READ, marks: [...STALE_READ.marks, ...others] })

    test('keeps the mistake at its instant', () =>
      expect(centerOf(messy.marks.find(({ mark }) => mark.id === 'mistake')!.box)[0]).toBeCloseTo(
        xAt(messy.axis, 50_000),
      ))

    test('labels the others once, and misses no label', () => {
      expect(listLabels(messy).filter(({ text }) => text === 'other mistake')).toHaveLength(1)
      expect(findUnlabelled(messy)).toEqual([])
    })
  })

  test('lays out a vote alike wherever the mistake is', () => {
    const moved = { ...STALE_READ, marks: STALE_READ.marks.map(mark => ({ ...mark, node: 'E', atMs: 20_000 })) }
    expect(layoutSequence(questionViewOf(moved).diagram)).toEqual(layoutSequence(questionViewOf(STALE_READ).diagram))
  })

  test('reports the labels without room, rather than overlap them', { tags: 'slow' }, () => {
    const messages = Array.from({ length: 60 }, (_, n) => message('A', 'B', 3_000, `append entry ${n}`, { id: `${n}` }))
    const crowded = layoutSequence({ ...STALE_READ, messages })
    expect(findUnlabelled(crowded)).not.toEqual([])
    expect(findOverlaps(crowded)).toEqual([])
  })
})
