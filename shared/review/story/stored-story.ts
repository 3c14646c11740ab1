// The form in which the server stores and sends a class's stories. It holds codes and values, and formatting it needs
// only catalogues. A story can therefore be read in any language, also when its round can no longer be replayed.

import { texts as facts } from '#text/facts'
import { texts as faultEffects } from '#text/fault-effects'
import { texts as faults } from '#text/faults'
import { texts as incidentTexts } from '#text/incident'
import { texts as story } from '#text/story'
import { formatCodedText, toCodedText } from '../../i18n/coded-text.ts'
import type { WithCodedText } from '../../i18n/coded-text.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { StoryStep } from '../../sim/model/view/story.ts'
import type { ClassStory } from './class-stories.ts'

/** The catalogues that a story may use besides those of its mission. */
export const STORY_CATALOGUES = { facts, 'fault-effects': faultEffects, faults, incident: incidentTexts, story }

/** The fields of a diagram, which have no room for a sentence. */
const LABEL_FIELDS = ['label', 'reply', 'role']

type Subject = Pick<ClassStory, 'cluster' | 'decision' | 'incident'>

/** The parts of a story that have text. Most steps share a diagram, so they name it by its index. */
interface Content extends Omit<ClassStory, keyof Subject | 'steps'> {
  steps: readonly (Omit<StoryStep, 'diagram'> & { diagram: number })[]
  diagrams: readonly SequenceDiagram[]
}

export interface StoredStory extends Subject {
  missionId: string
  content: WithCodedText<Content>
}

/** A round's stories are stored and sent in two batches, so that the vote does not wait for the alternatives. */
export const STORY_BATCHES = ['first', 'further'] as const
export type StoryBatchName = (typeof STORY_BATCHES)[number]

/** What a page can request: a batch, or only the story that `featuredStoryOf` returns. */
export const STORY_RESOURCES = [...STORY_BATCHES, 'featured'] as const
export type StoryResource = (typeof STORY_RESOURCES)[number]

export interface StoryBatch {
  stories: readonly StoredStory[]
  /** Only in the last batch of a class that has no incident to project: the story of its best incident, if any. */
  unprojectable?: StoredStory
}

/** Returns the stored form of a story that was built in the pseudo-language. */
export function toStoredStory(
  { cluster, decision, incident, steps, ...text }: ClassStory,
  { id: missionId }: Mission,
): StoredStory {
  const diagrams = [...new Set(steps.map(({ diagram }) => diagram))]
  const indexed = steps.map(step => ({ ...step, diagram: diagrams.indexOf(step.diagram) }))
  return {
    missionId,
    cluster,
    decision,
    incident,
    content: toCodedText<Content>({ ...text, steps: indexed, diagrams }),
  }
}

/** Returns a stored story in the language of `mission`, which may have any version. */
export function formatStoredStory(
  { cluster, decision, incident, content }: StoredStory,
  { catalogues }: Pick<Mission, 'catalogues'>,
): ClassStory {
  const fallback = (field: string): string => (LABEL_FIELDS.includes(field) ? '?' : story.textRemoved)
  const { steps, diagrams, ...rest } = formatCodedText<Content>(
    content,
    { ...STORY_CATALOGUES, ...catalogues },
    fallback,
  )
  const diagramAt = (index: number) => diagrams[index] ?? fail(`the story has no diagram ${index}`)
  return {
    cluster,
    decision,
    incident,
    ...rest,
    steps: steps.map(step => ({ ...step, diagram: diagramAt(step.diagram) })),
  }
}
