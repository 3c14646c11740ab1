import { describe, expect, test } from 'vitest'
import { parseReplayFragment, replayFragment } from '#client/model/replay/address.ts'

describe("a replay's address", () => {
  test('survives the way through a fragment', () => {
    const address = {
      atMs: 75_000,
      node: 'C',
      listsCluster: true,
      decision: '12-8000-request3',
      step: 2,
      showsDiagram: true,
      isPlaying: true,
      projector: 'answer',
    } as const
    expect(parseReplayFragment(replayFragment(address))).toMatchObject(address)
  })

  test('is empty if it asks for nothing', () => {
    expect(replayFragment({ decision: undefined, listsCluster: false })).toBe('')
  })

  test.each([
    ['#incident=12&node=B', { decision: '12', node: 'B' }],
    ['#incident=none&node=B&correct=7', { decision: '7', node: 'B' }],
    ['#incident=none', { decision: undefined }],
    ['#violation=9', { violation: 9 }],
    ['#cause=9', { violation: 9 }],
    ['#move=1500', { atMs: 1_500 }],
    ['#own', { isOwnNode: true }],
  ])('reads "%s" from a link of version 2.0', (fragment, expected) => {
    expect(parseReplayFragment(fragment)).toMatchObject(expected)
  })

  test('ignores malformed numbers', () => {
    expect(parseReplayFragment('#t=-5&step=x&cause=1e3')).toMatchObject({
      atMs: undefined,
      step: undefined,
      violation: undefined,
    })
  })
})
