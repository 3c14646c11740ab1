import { formatClock } from '#shared/i18n/format.ts'
import { isProjectable } from '#shared/review/story/class-stories.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { SequenceDiagram } from '#shared/sim/model/view/sequence.ts'

const time = (atMs: number): string => formatClock(atMs, 'm:ss')

function printDiagram({ lanes, requests, messages, faults, marks }: SequenceDiagram): string[] {
  return [
    lanes.map(
      ({ node, states }) => `${node}: ${states.map(({ label, fromMs }) => `${time(fromMs)} ${label}`).join(' > ')}`,
    ),
    requests.map(bar => `${time(bar.fromMs)}-${time(bar.toMs)} c${bar.client}@${bar.node} ${bar.label}: ${bar.reply}`),
    messages.map(
      ({ sentMs, endMs, from, to, label, fate }) =>
        `${time(sentMs)}-${time(endMs)} ${from}${to} ${label}${fate === 'delivered' ? '' : ` (${fate})`}`,
    ),
    [
      ...faults.map(({ fromMs, label, nodes }) => `${time(fromMs)} ${label} ${nodes.join('')}`),
      ...marks.map(({ atMs, node, label }) => `${time(atMs)} ${node} ${label}`),
    ],
  ].map(items => `    | ${items.join('; ')}`)
}

/** Returns a story and its diagrams as lines of text, for a person to read. */
export function printStory(story: Story): string[] {
  const { title, incident, vote, steps } = story
  const standing = isProjectable(story) ? 'projectable' : incident?.isClean ? 'clean' : 'not clean'
  const related = incident?.related.map(({ mistake }) => mistake.code) ?? []
  return [
    `${title} (${standing}; ${steps[0]?.diagram.messages.length} messages; related: ${related.join() || 'none'})`,
    ...(vote === null ? [] : [`  Vote: ${vote.symptom}. ${vote.legend}. ${vote.nodes.join(' or ')}?`]),
    ...steps.flatMap(({ heading, sentence, note, diagram }, index) => [
      `  ${heading}: ${sentence}${note === null ? '' : ` (${note})`}`,
      ...(diagram === steps[index + 1]?.diagram ? [] : printDiagram(diagram)),
    ]),
  ]
}
