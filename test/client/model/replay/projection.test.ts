import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { Projection, ProjectionFollower, watchProjection } from '#client/model/replay/projection.ts'

const recording = { text: 'a recording', id: null, info: null, featured: null }
const at = (fragment: string) => ({ fragment, isPlaying: false, speed: 1 })
let posted: unknown[]

beforeEach(() => {
  const tabs = new Set<EventTarget>()
  posted = []
  class Channel extends EventTarget {
    constructor() {
      super()
      tabs.add(this)
    }
    postMessage(data: unknown): void {
      posted.push(data)
      for (const tab of tabs)
        if (tab !== this) setTimeout(() => tab.dispatchEvent(new MessageEvent('message', { data })))
    }
  }
  vi.stubGlobal('BroadcastChannel', Channel)
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function project(): Projection {
  const projection = new Projection()
  projection.start(() => undefined)
  projection.publish(recording, at('#t=1'))
  vi.runAllTimers()
  return projection
}

describe('a projection', () => {
  test("takes the replay's own tab if no projector view answers", () => {
    expect(project().state.value).toBe('here')
  })

  test('sends the recording once, and then only positions', () => {
    const follower = new ProjectionFollower('ABCDEF')
    project().publish(recording, at('#t=2'))
    vi.runAllTimers()
    expect(follower.followed.value).toMatchObject({ recording, position: at('#t=2') })
    expect(posted.filter(message => JSON.stringify(message).includes(recording.text))).toHaveLength(1)
  })

  test('ends on both sides, whichever stops it', () => {
    const follower = new ProjectionFollower('ABCDEF')
    for (const stop of [(projection: Projection) => projection.stop(), () => follower.leave()]) {
      const projection = project()
      expect(projection.state.value).toBe('followed')
      stop(projection)
      vi.runAllTimers()
      expect([projection.state.value, follower.followed.value]).toEqual(['off', null])
    }
  })

  test('is known to a third tab for as long as a projector view follows it', () => {
    const isProjected = watchProjection()
    const follower = new ProjectionFollower('ABCDEF')
    project()
    expect(isProjected.value).toBe(true)
    follower.leave()
    vi.runAllTimers()
    expect(isProjected.value).toBe(false)
  })

  test('ends when another replay takes the projector', () => {
    const follower = new ProjectionFollower('ABCDEF')
    const states = [project(), project()].map(({ state }) => state.value)
    expect(states).toEqual(['off', 'followed'])
    expect(follower.followed.value).not.toBeNull()
  })

  test("passes a press in the projector's window to the replay", () => {
    const follower = new ProjectionFollower('ABCDEF')
    const onPress = vi.fn()
    project().onPress = onPress
    follower.press('next')
    vi.runAllTimers()
    expect(onPress).toHaveBeenCalledExactlyOnceWith('next')
  })
})
