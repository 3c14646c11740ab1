import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import { texts } from '#text/projector'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import { SourceLabel } from './cause.tsx'
import { Screen } from './screen.tsx'

/** Shows one step of a story. Like the slide of a cause, it names nodes, and never a cluster or a student. */
export function ProjectorStory({ frame: { title, steps, index, chosen } }: { frame: StoryFrame }) {
  const isPlainlyReal = chosen === null || chosen.source === 'class'
  return (
    <Screen
      class="projector-story"
      title={title}
      aside={isPlainlyReal ? <span>{texts.story.fromClass}</span> : <SourceLabel cause={chosen} />}
    >
      <StoryStepView steps={steps} index={index} />
    </Screen>
  )
}
