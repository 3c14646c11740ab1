// Assembles a mission from its parts and the text of one language. The parts contain no sentences, so a run, its facts
// and its recording are the same in every language. See docs/contributors/writing-a-mission.md.

import type { KitText } from '#text/missions/kit'
import { formatText } from '../../i18n/message.ts'
import type { TextMessage, TextTable } from '../../i18n/message.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Field } from '../../sim/model/fields.ts'
import type { InvariantCheck, InvariantText } from '../../sim/model/invariant.ts'
import type { MessageModel, ActionModel, ProtocolModel } from '../../sim/model/mission-model.ts'
import type {
  ActionSpec,
  Mission,
  MissionRefusalFormatters,
  MissionView,
  Protocol,
  Scoring,
  MissionSetup,
} from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import type { InboxMessage, MissionTypes, NodeEvent, PendingRequest, Self, TimingsOf } from '../../sim/model/types.ts'
import type { MissionPlay } from '../../sim/model/view/play.ts'
import type { Cue, LaneBadge, Lesson, NodeBadge, TimedText } from '../../sim/model/view/screen.ts'
import { mapValues } from '../../util/map-values.ts'
import type { MetricDefinition } from './checks.ts'
import { defaultSpeed } from './defaults.ts'
import { defineModel } from './define-model.ts'
import type { ModelDefinition } from './define-model.ts'
import { createMistakeDescriber, withMistakeText } from './mistakes.ts'
import type { MistakeTable, PlayDefinition } from './mistakes.ts'
import { isMessage } from './protocol.ts'
import type { ActionButton, ActionButtons, FieldText } from './view.ts'

type ById<T> = { readonly [id: string]: T }

/** An invariant's text. The arguments of `sentence` are the values that the invariant reports with a violation. */
export interface InvariantEntry extends Omit<InvariantText, 'sentence' | 'proof'> {
  sentence: TextMessage<never>
  proof?: TextMessage<never>
}

/** The parts of a lesson that join its text with numbers and facts. */
interface LessonParts {
  /** The id of the invariant or metric that each question of the debrief is about, in the catalogue's order. */
  questionFacts: readonly string[]
  /** The rows of each cue that has a table. */
  cueRows?: ById<CueTable['rows']>
}

type CueTable = NonNullable<Cue['table']>

interface LessonText<Timings> extends Omit<Lesson<Timings>, 'cues' | 'questions' | 'glossary'> {
  cues: ById<Omit<Cue, 'table'> & { table?: Omit<CueTable, 'rows'> }>
  questions: readonly { question: string; answers: readonly string[] }[]
  glossary: ById<{ term: string; definition: string }>
}

/** What every mission's catalogue has. The tables use the ids of the rules, misconceptions and metrics. */
interface MissionText<S extends MissionTypes, M extends Mistake> {
  lesson: LessonText<TimingsOf<S>>
  refusals: TextTable<S['refusal'], 'code'>
  mistakes: MistakeTable<M>
  /** What harmed clients say, by the code of the anomaly. */
  complaints: ById<TextMessage<never>>
  /** The sentences for what `MissionStory.findHarm` finds, by code. */
  harms?: ById<TextMessage<never>>
  /** `MissionView` documents it. */
  symptoms?: ById<string>
  play: Pick<MissionPlay, 'goal' | 'closing'>
  /** The summaries of a node's badge, by code. */
  badges: ById<TextMessage<never>>
  rules: ById<TimedText<TimingsOf<S>>>
  /** Each misconception, phrased as a student who holds it would state it. */
  misconceptions: ById<string>
  /** One or two words for each kind of message. */
  messageLabels: { readonly [K in S['message']['kind']]: string }
  /** The labels of the kinds that mean something else when they are hollow. */
  hollowMessageLabels?: ById<string>
  /** `Scoring` documents it. */
  assumptions?: ById<string>
  /** The title of each metric. */
  metrics: ById<string>
}

/** A mission's algorithm, without text. `Protocol` documents the members. */
export type ProtocolDefinition<S extends MissionTypes, M extends Mistake = Mistake> = ModelDefinition<S>['protocol'] &
  Pick<Protocol<S>, 'hiddenFields'> & {
    judge(self: Self<S>, event: NodeEvent<S>, action: S['action'] | 'nothing'): M | null
  }

/** A mission's views, with typed facts. */
export interface ViewDefinition<S extends MissionTypes> extends Pick<
  MissionView<S>,
  'describeMessage' | 'describeReply' | 'describeOperation' | 'badgeOfSubject'
> {
  badge(self: Self<S>): Omit<NodeBadge, 'isLeader'> & { isLeader?: boolean }
  /** Default: the badge. Give one if the badge changes too often to be read over a whole round. */
  lane?(self: Self<S>): Omit<LaneBadge, 'isLeader'> & { isLeader?: boolean }
  /** Default: `describeOperation`. */
  describeRequest?: MissionView<S>['describeRequest']
  /** The text of each invariant, by id. Pass the catalogue's entries, unless a sentence needs computed arguments. */
  invariants: ById<InvariantEntry>
  describeFact(fact: Fact<S>, violation?: FactOf<'violated'>): string | null
}

/** The parts of a mission. `Mission` documents the members. */
interface MissionDefinition<S extends MissionTypes, M extends Mistake> extends Pick<
  Mission<S>,
  'id' | 'version' | 'workload' | 'faults' | 'story'
> {
  lesson: LessonParts
  stages: StagesDefinition<S>
  setup: Omit<MissionSetup<S>, 'speed' | 'nodes' | 'latency'> & Partial<MissionSetup<S>>
  protocol: ProtocolDefinition<S, M>
  play: Omit<PlayDefinition<S, M>, 'goal' | 'closing'>
  scoring: Omit<Scoring<S>, 'invariants' | 'metrics' | 'assumptions' | 'centralMistakes'> & {
    centralMistakes: readonly M['code'][]
    invariants: ById<InvariantCheck>
    metrics: ById<MetricDefinition>
  }
  buttons: ActionButtons<S>
  view: ViewDefinition<S>
}

/**
 * Returns the mission in the language of its catalogue `text`. `kit` is the text that all missions share. Throws if an
 * entry of `text` or a field's label is missing.
 */
export function defineMission<S extends MissionTypes, M extends Mistake>(
  text: MissionText<S, M>,
  kit: KitText,
  { setup, protocol, scoring, buttons, lesson, play, view: { invariants, ...view }, ...parts }: MissionDefinition<S, M>,
): Mission<S> {
  const model = defineModel<S>({ ...parts, setup, protocol, scoring })
  const describeMistake = createMistakeDescriber(text.mistakes, kit)
  const textOf = <T>(table: ById<T>, id: string): T => table[id] ?? fail(`mission ${parts.id} has no text for "${id}"`)
  return {
    ...parts,
    catalogues: { [`missions/${parts.id}`]: text, 'missions/kit': kit },
    lesson: completeLesson(text.lesson, lesson),
    view: {
      describeRequest: (_self, { operation }) => view.describeOperation(operation),
      ...view,
      badge: self => ({ isLeader: false, ...view.badge(self) }),
      lane(self) {
        const { fill, isLeader = false, label, summary } = view.lane ? view.lane(self) : view.badge(self)
        return { fill, isLeader, label, summary }
      },
      describeMistake,
      describeComplaint: ({ code, values }) => toFormatter(textOf(text.complaints, code))(values),
      describeHarm: ({ code, values }) => toFormatter(textOf(text.harms ?? {}, code))(values),
      symptoms: text.symptoms ?? {},
      describeBadge: summary => (summary === null ? '' : toFormatter(textOf(text.badges, summary.code))(summary)),
    },
    play: withMistakeText<S>({ ...play, goal: text.play.goal, closing: text.play.closing }, describeMistake, kit),
    setup: { speed: defaultSpeed, ...setup, nodes: model.setup.nodes, latency: model.setup.latency },
    protocol: {
      ...protocol,
      messages: mapValues(protocol.messages as ById<MessageModel<never>>, (message, kind) => ({
        ...message,
        label: textOf<string>(text.messageLabels, kind),
        hollowLabel: text.hollowMessageLabels?.[kind],
      })) as Protocol<S>['messages'],
      actions: addButtons<S>(model.protocol.actions, buttons),
      refusals: mapValues<TextMessage<never>, unknown>(text.refusals, toFormatter) as MissionRefusalFormatters<
        S['refusal']
      >,
      rules: mapValues(protocol.rules, (rule, id) => ({ ...rule, sentence: textOf(text.rules, id) })),
      levels: model.protocol.levels,
      misconceptions: mapValues(protocol.misconceptions, (misconception, id) => {
        const statement = textOf(text.misconceptions, id)
        const replaces = mapValues(misconception.replaces, (rule, ruleId) =>
          rule === null ? null : { ...rule, sentence: text.rules[ruleId] ?? statement },
        )
        return { ...misconception, statement, replaces }
      }),
    },
    scoring: {
      ...scoring,
      assumptions: text.assumptions ?? {},
      invariants: mapValues(scoring.invariants, (check, id) => {
        const { name, statement, prevention, sentence, proof } = textOf(invariants, id)
        return {
          ...check,
          name,
          statement,
          prevention,
          sentence: toFormatter(sentence),
          ...(proof !== undefined && { proof: toFormatter(proof) }),
        }
      }),
      metrics: mapValues(scoring.metrics, (metric, id) => ({ ...metric, title: textOf(text.metrics, id) })),
    },
  }
}

const completeLesson = (text: LessonText<never>, { questionFacts, cueRows }: LessonParts): Lesson => ({
  ...text,
  cues: mapValues(text.cues, ({ table, ...cue }, id) =>
    table ? { ...cue, table: { ...table, rows: cueRows?.[id] ?? fail(`the cue "${id}" has no rows`) } } : cue,
  ),
  questions: text.questions.map((question, index) => ({
    ...question,
    facts: questionFacts[index] ?? fail(`questionFacts has no entry for "${question.question}"`),
  })),
  glossary: Object.fromEntries(Object.values(text.glossary).map(({ term, definition }) => [term, definition])),
})

/** The engine holds a mission's values as plain JSON, without the types that its messages expect. */
const toFormatter =
  (message: TextMessage<never>) =>
  (values: object): string =>
    formatText(message, values as never)

type AnyAction = MissionTypes['action']
type AnySubject = InboxMessage | PendingRequest | null

/** Combines each action with its button, in the order of the buttons. */
function addButtons<S extends MissionTypes>(
  actions: ProtocolModel<S>['actions'],
  buttons: ActionButtons<S>,
): Protocol<S>['actions'] {
  // Both tables have one entry per kind, and each entry receives only actions of its kind. The compiler cannot follow
  // that through a loop.
  const models = actions as object as ById<ActionModel<MissionTypes, AnyAction>>
  return mapValues(buttons as object as ById<ActionButton<MissionTypes, never>>, (button, kind) =>
    addButton(kind, models[kind] ?? fail(`there is no action "${kind}"`), button),
  ) as unknown as Protocol<S>['actions']
}

function addButton(
  kind: string,
  { fields, ...action }: ActionModel<MissionTypes, AnyAction>,
  { label, fields: fieldText, isOffered, autofill, ...button }: ActionButton<MissionTypes, never>,
): ActionSpec<MissionTypes, AnyAction> {
  const messageKinds = fields['message']?.type === 'message' ? fields['message'].kinds : null
  const takesRequest = 'request' in fields
  const respondsTo = (subject: AnySubject): boolean =>
    messageKinds === null
      ? !takesRequest || (subject !== null && !isMessage(subject))
      : isMessage(subject) && (messageKinds.length === 0 || messageKinds.includes(subject.body.kind))
  return {
    ...action,
    ...button,
    fields: mapValues(fields, (field, name) => withText(field, fieldText?.[name], `${kind}.${name}`)),
    label: typeof label === 'string' ? () => label : label,
    isOffered: (self, subject) =>
      button.isNeverOffered !== true &&
      respondsTo(subject) &&
      (isOffered?.(self, subject as never) ?? (messageKinds === null || (isMessage(subject) && !subject.handled))),
    ...(autofill && { autofill: (self, subject) => (respondsTo(subject) ? autofill(self, subject as never) : {}) }),
  }
}

const withText = (field: Field, text: FieldText | undefined, name: string): Field =>
  'label' in field ? { ...field, ...(text ?? fail(`the button has no label for the field ${name}`)) } : field
