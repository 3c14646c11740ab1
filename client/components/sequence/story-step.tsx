import type { StoryStep } from '#shared/sim/model/view/story.ts'
import { texts } from '#text/sequence'
import { Emphasis } from '../emphasis.tsx'
import { SequenceFigure } from './figure.tsx'
import type { SequenceFigureProps } from './figure.tsx'
import './story-step.css'

interface StoryStepViewProps extends Omit<SequenceFigureProps, 'view'> {
  steps: readonly StoryStep[]
  index: number
}

/** Renders one step of a story above its figure. It fills its container, and its type grows with the width. */
export function StoryStepView({ steps, index, ...figure }: StoryStepViewProps) {
  const step = steps[index]
  if (step === undefined) return null
  return (
    <div class="story-step" data-kind={step.kind}>
      <div class="story-step-text" aria-live="polite" aria-atomic="true">
        <div class="story-step-title">
          <h2>{step.heading}</h2>
          {step.kind === 'what-if' && <strong class="story-step-unreal">{texts.notWhatHappened}</strong>}
        </div>
        <div
          class="story-step-progress"
          role="img"
          aria-label={texts.progress({ step: index + 1, count: steps.length })}
        >
          {steps.map((_, other) => (
            <i class={other <= index ? 'is-reached' : undefined} />
          ))}
        </div>
        <div class="story-step-words">
          <p class="story-step-sentence">
            <Emphasis text={step.sentence} />
          </p>
          {step.note !== null && (
            <p class="story-step-note">
              <Emphasis text={step.note} />
            </p>
          )}
        </div>
        {steps.map(({ sentence, note }) => (
          <div class="story-step-spacer" data-sentence={sentence} data-note={note} />
        ))}
      </div>
      <div class="story-step-figure">
        <SequenceFigure view={step} {...figure} />
      </div>
    </div>
  )
}
