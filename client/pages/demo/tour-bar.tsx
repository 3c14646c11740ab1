import { useEffect, useRef } from 'preact/hooks'
import type { Moment, TourStatus } from '#shared/wire/demo.ts'
import { Button } from '../../components/controls.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { readKey } from '../../model/read-key.ts'
import { texts } from '#text/demo'
import type { DemoConnection } from './demo-connection.ts'
import type { View } from './view-frame.tsx'

// The steps of the tour, and what the page shows at each moment of the class.

/** The moment at which each step begins. */
const STEP_STARTS = ['request', 'healthy', 'violation', 'vote', 'comparison', 'replay'] as const satisfies Moment[]

interface Scene {
  /** An index into `STEP_STARTS`. */
  step: number
  largeView: View
  /** Where the yellow button leads. Null at the end of the tour. */
  next: Moment | null
  /** Selects the part of the instructor view that the text talks about. */
  highlight?: string
}

export const SCENES: { readonly [M in Moment]: Scene } = {
  lobby: { step: 0, largeView: 'student', next: 'request' },
  request: { step: 0, largeView: 'student', next: 'healthy' },
  healthy: { step: 1, largeView: 'instructor', next: 'split', highlight: '.quick-fault' },
  split: { step: 1, largeView: 'instructor', next: 'violation' },
  violation: { step: 2, largeView: 'instructor', next: 'vote', highlight: '.live-incident' },
  vote: { step: 3, largeView: 'projector', next: 'answer' },
  answer: { step: 3, largeView: 'projector', next: 'story' },
  story: { step: 3, largeView: 'projector', next: 'whatIf' },
  whatIf: { step: 3, largeView: 'projector', next: 'comparison' },
  comparison: { step: 4, largeView: 'projector', next: 'replay' },
  replay: { step: 5, largeView: 'instructor', next: null },
}

/** Returns the sentences under the headline of a moment, with the facts of this class in them. */
function describeMoment(moment: Moment, status: TourStatus): string {
  const { moments } = texts
  const { visitor, culprit, safeCounts } = status
  if (!status.isOnScript) return texts.offScript
  switch (moment) {
    case 'request':
      return status.hasVisitorReplied ? moments.request.replied : moments.request.text({ node: visitor?.node ?? '' })
    case 'violation':
    case 'replay':
      return moments[moment].text({ node: culprit?.node ?? '', cluster: culprit?.cluster ?? '' })
    case 'comparison':
      return moments.comparison.text({ before: safeCounts[0] ?? 0, after: safeCounts[1] ?? 0 })
    default:
      return moments[moment].text
  }
}

interface TourBarProps {
  demo: DemoConnection
  goTo(moment: Moment): void
  openClass(): void
  isHidden: boolean
}

/** Shows the steps, what is happening now, and the button that leads on. */
export function TourBar({ demo, goTo, openClass, isHidden }: TourBarProps) {
  const moment = demo.moment.value
  const status = demo.status.value
  const { step, next } = SCENES[moment]
  const previous = STEP_STARTS[step - 1]
  const goOn = (): void => {
    if (next === null) openClass()
    else if (moment === 'story' && status?.isOnScript !== false) demo.continueStory()
    else goTo(next)
  }
  useShortcutKeys(event => {
    const isOnControl = event.target instanceof Element && event.target.closest('button, a') !== null
    if (readKey(event) !== ' ' || isOnControl || isHidden) return
    event.preventDefault()
    goOn()
  })
  // Space belongs to the tour again after each moment, also if the visitor has just clicked in a view.
  const nextButton = useRef<HTMLButtonElement>(null)
  useEffect(() => nextButton.current?.focus({ preventScroll: true }), [moment])
  return (
    <section class="demo-tour" aria-label={texts.tour} hidden={isHidden}>
      <ol>
        {STEP_STARTS.map((start, index) => (
          <li key={start}>
            <button
              type="button"
              class={index < step ? 'is-done' : ''}
              aria-current={index === step ? 'step' : undefined}
              onClick={() => goTo(start)}
            >
              {index < step ? <Icon name="check" /> : <span>{index + 1}</span>} <span>{texts.steps[start]}</span>
            </button>
          </li>
        ))}
      </ol>
      <div class="demo-caption" aria-live="polite">
        <h1>{texts.moments[moment].title}</h1>
        <p>{status === null || demo.isBusy ? '' : describeMoment(moment, status)}</p>
      </div>
      <div class="demo-actions">
        {previous !== undefined && (
          <Button kind="quiet" icon="left" onClick={() => goTo(previous)}>
            {texts.back}
          </Button>
        )}
        <button ref={nextButton} type="button" class="button button-primary" aria-keyshortcuts="Space" onClick={goOn}>
          <span>{texts.moments[moment].next}</span>
          <kbd aria-hidden="true">{texts.space}</kbd>
        </button>
      </div>
    </section>
  )
}
