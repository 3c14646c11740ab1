// @ts-nocheck
// Assembles the missions that have no catalogue and no `judge` yet.

import type { Translation } from '../../i18n/catalogue.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Field } from '../../sim/model/fields.ts'
import type { InvariantCheck, InvariantText } from '../../sim/model/invariant.ts'
import type {
  ActionSpec,
  MessageDefinition,
  Mission,
  MissionRefusalFormatters,
  MissionView,
  Protocol,
  Rule,
  Scoring,
  MissionSetup,
} from '../../sim/model/mission.ts'
import type { InboxMessage, Level, MissionTypes, PendingRequest, Self } from '../../sim/model/types.ts'
import type { Lesson, TimedText } from '../../sim/model/view/screen.ts'
import type { MetricDefinition } from './checks.ts'
import { DEFAULT_LATENCY, defaultSpeed } from './defaults.ts'
import { isMessage, messageOf, requestOf } from './protocol.ts'
import type { ActionDefinition, ActionDefinitions, MisconceptionDefinition, RuleDefinition } from './protocol.ts'
import type { ActionButton, ActionButtons, FieldText } from './view.ts'

type ById<T> = { readonly [id: string]: T }

/** The text that every mission has. The tables use the ids of the rules, misconceptions, invariants and metrics. */
export interface MissionText<S extends MissionTypes> {
  title: string
  lesson: Lesson
  refusals: MissionRefusalFormatters<S['refusal']>
  rules: ById<TimedText>
  /** Each misconception, phrased as a student who holds it would state it. */
  misconceptions: ById<string>
  /** One or two words for each kind of message. */
  messageLabels: { readonly [K in S['message']['kind']]: string }
  /** The labels of the kinds that mean something else when they are hollow. */
  hollowMessageLabels?: ById<string>
  invariants: ById<InvariantText>
  /** `Scoring` documents it. */
  assumptions?: ById<string>
  /** The title of each metric. */
  metrics: ById<string>
}

/** The type of a mission's text in any language, derived from its English text `T`. */
export type TranslatedText<T> = Omit<Translation<T>, 'lesson'> & { readonly lesson: Lesson }

/** A mission's algorithm, without text. The rules of each help level follow from the rules' categories. */
export interface ProtocolDefinition<S extends MissionTypes> extends Omit<
  Protocol<S>,
  'messages' | 'actions' | 'refusals' | 'rules' | 'levels' | 'misconceptions'
> {
  messages: { readonly [K in S['message']['kind']]: MessageDefinition<Extract<S['message'], { kind: K }>> }
  actions: ActionDefinitions<S>
  rules: ById<RuleDefinition<S>>
  misconceptions: ById<MisconceptionDefinition<S>>
}

/** A mission's views, with typed facts. */
export interface ViewDefinition<S extends MissionTypes> extends Omit<
  MissionView<S>,
  'describeFact' | 'describeWrongMove'
> {
  describeWrongMove?(move: FactOf<'acted', S>): string | null
  describeFact?(fact: Fact<S>, violation?: FactOf<'violated'>): string | null
}

/** The parts of a mission. `Mission` documents the members. */
export interface MissionDefinition<S extends MissionTypes> extends Pick<
  Mission<S>,
  'id' | 'version' | 'workload' | 'faults' | 'play' | 'debrief'
> {
  setup: Omit<MissionSetup<S>, 'speed' | 'latency'> & Partial<MissionSetup<S>>
  protocol: ProtocolDefinition<S>
  scoring: Omit<Scoring<S>, 'invariants' | 'metrics' | 'assumptions'> & {
    invariants: ById<InvariantCheck>
    metrics: ById<MetricDefinition>
  }
  buttons: ActionButtons<S>
  view: ViewDefinition<S>
}

/** Returns the mission in the language of `text`. Throws if an entry of `text` or a field's label is missing. */
export function defineMission<S extends MissionTypes>(
  text: MissionText<S>,
  { setup, protocol, scoring, buttons, ...parts }: MissionDefinition<S>,
): Mission<S> {
  const textOf = <T>(table: ById<T>, id: string): T => table[id] ?? fail(`mission ${parts.id} has no text for "${id}"`)
  return {
    ...parts,
    view: { ...parts.view, describeBadge: summary => summary, describeMistake: node => ({ sentence: node }) },
    play: {
      ...parts.play,
      explain: (decision, names) => parts.play.explain({ ...decision, isSound: !decision.mistake }, names),
    },
    title: text.title,
    lesson: text.lesson,
    setup: { speed: defaultSpeed, latency: DEFAULT_LATENCY, ...setup },
    protocol: {
      ...protocol,
      judge: (...move) => (protocol.allows(...move) ? null : { code: 'wrong', severity: 'unsafe', values: {} }),
      messages: mapValues(protocol.messages as ById<MessageDefinition<never>>, (message, kind) => ({
        ...message,
        label: textOf<string>(text.messageLabels, kind),
        hollowLabel: text.hollowMessageLabels?.[kind],
      })) as Protocol<S>['messages'],
      actions: createActions(protocol.actions, buttons),
      refusals: text.refusals,
      rules: mapValues(protocol.rules, (rule, id) => ({ ...rule, sentence: textOf(text.rules, id) })),
      levels: rulesByLevel(protocol.rules),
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
        const { name, statement, prevention, sentence } = textOf(text.invariants, id)
        return { ...check, name, statement, prevention, sentence }
      }),
      metrics: mapValues(scoring.metrics, (metric, id) => ({ ...metric, title: textOf(text.metrics, id) })),
    },
  }
}

const mapValues = <T, R>(table: ById<T>, map: (value: T, key: string) => R): ById<R> =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, map(value, key)]))

/** Returns the ids of the rules that run automatically at each help level, in the order of `rules`. */
function rulesByLevel(rules: ById<Pick<Rule<MissionTypes>, 'category'>>): Record<Level, string[]> {
  const inCategories = (...categories: string[]): string[] =>
    Object.entries(rules).flatMap(([id, { category }]) => (categories.includes(category) ? [id] : []))
  return { L0: [], L1: inCategories('routine'), L2: inCategories('routine', 'handler'), L3: Object.keys(rules) }
}

type AnyAction = MissionTypes['action']
type AnySubject = InboxMessage | PendingRequest | null

/** Combines each action with its button, in the order of the buttons. */
function createActions<S extends MissionTypes>(
  actions: ActionDefinitions<S>,
  buttons: ActionButtons<S>,
): Protocol<S>['actions'] {
  // Both tables have one entry per kind, and each entry receives only actions of its kind. The compiler cannot follow
  // that through a loop.
  const definitions = actions as ById<ActionDefinition<MissionTypes, never>>
  return mapValues(buttons as ById<ActionButton<MissionTypes, never>>, (button, kind) =>
    createAction(kind, definitions[kind] ?? fail(`there is no action "${kind}"`), button),
  ) as unknown as Protocol<S>['actions']
}

function createAction(
  kind: string,
  { fields = {}, refusal, extraFactFields, perform, ...action }: ActionDefinition<MissionTypes, never>,
  { label, fields: fieldText, isOffered, autofill, warning, ...button }: ActionButton<MissionTypes, never>,
): ActionSpec<MissionTypes, AnyAction> {
  const messageKinds = fields['message']?.type === 'message' ? fields['message'].kinds : null
  const takesRequest = 'request' in fields
  const respondsTo = (subject: AnySubject): boolean =>
    messageKinds === null
      ? !takesRequest || (subject !== null && !isMessage(subject))
      : isMessage(subject) && (messageKinds.length === 0 || messageKinds.includes(subject.body.kind))
  const resolve = (self: Self, raw: AnyAction): never => resolveReferences(self, raw) as never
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
    ...(warning && { warning: (self, raw) => warning(self, resolve(self, raw)) }),
    ...(refusal && { refusal: (self, raw) => refusal(self, resolve(self, raw)) }),
    ...(extraFactFields && {
      extraFactFields: (self, raw, decidedAtMs = self.clockMs) =>
        extraFactFields(self, resolve(self, raw), decidedAtMs),
    }),
    perform: (self, raw, out, decidedAtMs = self.clockMs) => perform(self, resolve(self, raw), out, decidedAtMs),
  }
}

function resolveReferences(self: Self, action: AnyAction): object {
  const { message, request } = action
  const resolved = message === undefined ? action : { ...action, message: messageOf(self, message) }
  return request === undefined ? resolved : { ...resolved, request: requestOf(self, request) }
}

const withText = (field: Field, text: FieldText | undefined, name: string): Field =>
  'label' in field ? { ...field, ...(text ?? fail(`the button has no label for the field ${name}`)) } : field
