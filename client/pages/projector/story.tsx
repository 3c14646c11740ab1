import type { ClassStory } from '#shared/review/story/class-stories.ts'
import { texts } from '#text/projector'
import { Icon } from '../../components/icon.tsx'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import type { StoryFrame } from '../../model/result-slides.ts'
import { Screen } from './screen.tsx'

/** Says whether a story happened in this class. It never names the cluster. */
export function SourceLabel({ cluster }: Pick<ClassStory, 'cluster'>) {
  if (cluster !== null) return <span>{texts.story.fromClass}</span>
  return (
    <b class="projector-example">
      <Icon name="bot" /> {texts.story.example}
    </b>
  )
}

/** Shows one step of a story. */
export function ProjectorStory({ story: { title, steps, cluster }, step }: StoryFrame) {
  return (
    <Screen class="projector-story" title={title} aside={<SourceLabel cluster={cluster} />}>
      <StoryStepView steps={steps} index={step} />
    </Screen>
  )
}
