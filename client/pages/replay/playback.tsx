// The controls that move through a replay: playback, and the buttons and keys that go to the next moment.

import { useEffect } from 'preact/hooks'
import type { Story } from '#shared/review/story/story.ts'
import { texts as all } from '#text/replay'
import { Button } from '../../components/controls.tsx'
import { Icon } from '../../components/icon.tsx'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import { PLAYBACK_SPEEDS } from '../../model/replay/playback-clock.ts'

const texts = all.playback

/** How often the boards and the list follow the clock. The stage follows it on every frame. */
const TICK_MS = 100

/** Minutes and seconds. A number pad has no colon. */
const TIME_PATTERN = String.raw`(\d{0,3}?)[:.,]?([0-5]\d)`

/** Advances a navigator while it plays. */
export function usePlayback(navigator: ReplayNavigator): void {
  const isPlaying = navigator.clock.playing.value
  useEffect(() => {
    if (!isPlaying) return
    const timer = setInterval(() => navigator.tick(), TICK_MS)
    return () => clearInterval(timer)
  }, [navigator, isPlaying])
}

/** What the two step buttons, their keys and a clicker do. A press is null where it leads nowhere. */
export interface Steps {
  nextLabel: string
  next: (() => void) | null
  back: (() => void) | null
}

/** Returns the steps through an open story, to a covered answer, or else through the list. */
export function stepsOf(navigator: ReplayNavigator, story: Story | null, isCovered: boolean): Steps {
  const { step } = navigator.position
  if (step !== null) {
    const lastIndex = (story?.steps.length ?? 0) - 1
    const index = Math.min(step, lastIndex)
    return {
      nextLabel: index < lastIndex || story === null ? texts.nextStep : texts.closeStory,
      next: story && (() => navigator.showStep(index < lastIndex ? index + 1 : null)),
      back: () => navigator.showStep(index > 0 ? index - 1 : null),
    }
  }
  const go = (direction: 1 | -1) =>
    navigator.adjacentRow(direction) ? () => navigator.chooseAdjacent(direction) : null
  if (isCovered) return { nextLabel: texts.reveal, next: () => navigator.reveal(true), back: go(-1) }
  return { nextLabel: texts.next, next: go(1), back: go(-1) }
}

export function StepButtons({ nextLabel, next, back }: Steps) {
  return (
    <div class="replay-steps">
      <Button
        label={texts.back}
        title={texts.back}
        disabledReason={back ? null : texts.atFirst}
        onClick={() => back?.()}
      >
        <Icon name="left" />
      </Button>
      <Button kind="primary" iconAfter="right" disabledReason={next ? null : texts.atLast} onClick={() => next?.()}>
        {nextLabel}
      </Button>
    </div>
  )
}

/** A field that goes to a time such as 2:36 or 236. */
function GoToTime({ navigator }: { navigator: ReplayNavigator }) {
  const go = (event: SubmitEvent & { currentTarget: HTMLFormElement }): void => {
    event.preventDefault()
    const field = event.currentTarget.querySelector('input')
    const [, minutes = '', seconds] = new RegExp(`^${TIME_PATTERN}$`).exec(field?.value ?? '') ?? []
    if (seconds !== undefined) navigator.goToSecond((60 * Number(minutes) + Number(seconds)) * 1_000)
    event.currentTarget.reset()
    // The arrow keys and Space belong to the replay again.
    field?.blur()
  }
  return (
    <form onSubmit={go}>
      <input
        class="field"
        required
        pattern={TIME_PATTERN}
        inputMode="decimal"
        placeholder={texts.goToShort}
        aria-label={texts.goTo}
        title={texts.goTo}
      />
    </form>
  )
}

export function PlayButtons({ navigator }: { navigator: ReplayNavigator }) {
  const { clock } = navigator
  const speed = clock.speed.value
  const nextSpeed = PLAYBACK_SPEEDS[(PLAYBACK_SPEEDS.indexOf(speed) + 1) % PLAYBACK_SPEEDS.length] ?? 1
  return (
    <div class="replay-play">
      <Button
        icon={clock.playing.value ? 'pause' : 'play'}
        title={texts.space}
        onClick={() => navigator.togglePlayback()}
      >
        {clock.playing.value ? texts.pause : texts.play}
      </Button>
      <Button title={texts.speed} onClick={() => clock.setSpeed(nextSpeed, performance.now())}>
        <span class="sr-only">{texts.speed} </span>
        {texts.times({ speed })}
      </Button>
      <GoToTime navigator={navigator} />
    </div>
  )
}
