import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { MomentChannel } from '#client/model/replay/moment-channel.ts'
import { Projection, ProjectionFollower, watchProjection } from '#client/model/replay/projection.ts'
import type { QuestionView } from '#shared/wire/question.ts'

const recording = { text: 'a recording', id: null, info: null, featured: null }
const at = (fragment: string) => ({ fragment, isPlaying: false, speed: 1, isBlank: false })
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

  test('gives way to a vote until the replay moves', () => {
    const follower = new ProjectionFollower('ABCDEF')
    const projection = project()
    follower.isCoveredByVote.value = true
    expect([projection.state.value, follower.visibleReplay.value]).toEqual(['followed', null])
    projection.publish(recording, at('#t=2'))
    vi.runAllTimers()
    expect(follower.visibleReplay.value?.position).toEqual(at('#t=2'))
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

describe('the moment of a vote', () => {
  const asked = { recording, fragment: '#t=1', classCode: 'ABCDEF', vote: 3, uncoveredAt: 'answer' } as const
  const offered = { recording, fragment: '#t=1', question: { kind: 'question', text: 'Why?', options: [] } } as const
  const vote = (n: number, isSecond = false) => ({ n, firstVote: isSecond ? {} : null }) as QuestionView

  function openTab(): MomentChannel {
    const tab = new MomentChannel()
    vi.runAllTimers()
    return tab
  }

  test("shows in its question's two votes only, and only in its class", () => {
    const projector = openTab()
    openTab().ask(asked)
    vi.runAllTimers()
    const votes = [vote(3), vote(4, true), vote(4)]
    expect(votes.map(question => projector.momentOf('ABCDEF', question))).toEqual([asked, asked, null])
    expect(projector.momentOf('GHJKLM', vote(3))).toBeNull()
  })

  test('is announced while it loads, and stays when another view loads it again', () => {
    const projector = openTab()
    const seen = (['loading', recording, 'loading'] as const).map(state => {
      openTab().ask({ ...asked, recording: state })
      vi.runAllTimers()
      return projector.momentOf('ABCDEF', vote(3))?.recording
    })
    expect(seen).toEqual(['loading', recording, recording])
  })

  test('reaches a tab that opens later, as does the offer of a replay', () => {
    openTab().ask(asked)
    openTab().offer(offered)
    const later = openTab()
    expect([later.momentOf('ABCDEF', vote(3)), later.offered.value]).toEqual([asked, offered])
  })

  test('stays on offer when an earlier replay leaves the projector', () => {
    const [view, earlier, later] = [openTab(), openTab(), openTab()]
    earlier.offer(offered)
    later.offer({ ...offered, fragment: '#t=2' })
    earlier.offer(null)
    vi.runAllTimers()
    expect(view.offered.value?.fragment).toBe('#t=2')
    later.offer(null)
    vi.runAllTimers()
    expect(view.offered.value).toBeNull()
  })
})
