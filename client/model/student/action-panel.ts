// Types for the student's action panel: inbox cards, request tickets, buttons and sliders.

import type { ReadonlySignal } from '@preact/signals'
import type { Field } from '#shared/sim/model/fields.ts'
import type { StudentView, MessageCardText } from '#shared/sim/model/view/screen.ts'
import type { Json, InboxMessage, NodeId, PendingRequest, MissionTypes } from '#shared/sim/model/types.ts'
import type { ActionOutcome } from './student-types.ts'

/** A numeric parameter of the node, shown as a slider. */
export interface Slider {
  /** Composed of the action, its target peer and the field name. */
  id: string
  /** Sliders of the same action are sent together. */
  group: string
  name: string
  label: string
  note: string | null
  min: number
  /** The highest value that the action does not refuse. */
  max: number
  step: number
  unit: string
  value: number
  /** The action that sets it, with the current values of all its fields. */
  action: Action
  /**
   * Actions that return control to the rule that also sets this value. Empty while the rule has control; null if there
   * is no such rule.
   */
  restoreActions: readonly Action[] | null
}

/**
 * The student's input state: the selection, a button awaiting confirmation, and the open form. Times are in ms on the
 * page's clock.
 */
export interface InputController {
  readonly selection: ReadonlySignal<PanelSelection>
  readonly target: ReadonlySignal<NodeId | null>
  readonly confirmingId: ReadonlySignal<string | null>
  readonly editingId: ReadonlySignal<string | null>
  readonly sending: ReadonlySignal<ReadonlySet<string>>
  /** Buttons that were pressed but whose action the node has not performed yet, for example because it is slow. */
  readonly queued: ReadonlySignal<ReadonlySet<string>>
  /** Returns the actions of those buttons, oldest first. */
  queuedActions(): readonly Action[]
  /**
   * Returns whether the button was pressed while the node is paused. It then stays down and cannot be pressed again.
   */
  isHeldDown(button: ActionButton): boolean
  select(column: 'message' | 'request', n: number): void
  togglePeer(peer: NodeId): void
  /** `isDoubleClick` marks the second click of two, which may hit a button that the first moved under the pointer. */
  press(button: ActionButton, isDoubleClick?: boolean): void
  /** Handles a number key. Does nothing if no button has that shortcut. */
  pressNumber(panel: ActionPanel, number: number): void
  /** Performs a button's action with the values from its form. */
  submitForm(button: ActionButton, values: { readonly [name: string]: Json }): void
  /** Performs an action that has no button, such as a slider's. `id` identifies it in `sending` and `queued`. */
  perform(id: string, action: Action): void
  cancel(): void
  /** Updates the queue when the node performs or refuses an action. */
  handleOutcome(outcome: ActionOutcome): void
  /**
   * Records the panel as rendered, so that the active card and ticket stay active. `question` identifies an open
   * question whose answers use the number keys.
   */
  observe(panel: ActionPanel, question?: string | null): void
  /**
   * Returns false, and warns the student, if the meaning of this number key has just changed. Otherwise returns true.
   */
  isShortcutStable(number: number): boolean
}

/** A field of an action that the student must fill in. */
export type StudentFilledField = {
  name: string
  field: Extract<Field, { type: 'integer' | 'choice' | 'peer' | 'stamp' }>
}

export type Action = MissionTypes['action'] & { [field: string]: Json }

/** A button and the action that it performs. */
export interface ActionButton {
  /** The action kind and the message or request that it applies to. */
  id: string
  label: string
  consequence: string | null
  action: Action
  /**
   * Fields that are filled in automatically. They are displayed but not sent, because the node may know more by the
   * time it performs the action.
   */
  autoFilled: readonly string[]
  /** Fields that the student must fill in first. */
  openFields: StudentFilledField[]
  currentValues: { readonly [field: string]: number }
  refusal: string | null
  warning: string | null
  /** Whether it is one of several answers to a question, shown in one row. */
  inRow: boolean
  /** The number key (1 to 9) that the mission assigns; null while its card or ticket is not active. */
  shortcut: number | null
}

/** An inbox card. `repeatCount`: how many times the sender has sent this same message. */
export interface MessageCard {
  message: InboxMessage
  repeatCount: number
  description: MessageCardText
  state: 'hot' | 'new' | 'done' | 'old'
  buttons: ActionButton[]
}

export interface RequestTicket {
  request: PendingRequest
  command: string
  waitReason: string
  /** It is too early to act on the request. */
  isEarly?: boolean
  /** Text to show instead of the time until the deadline. */
  countdown?: string
  isActive: boolean
  buttons: ActionButton[]
}

/**
 * The selected message and request. `pinnedMessage` was selected by hand and stays active however old it is.
 * `lastColumn` was touched last, and retains its buttons if not all fit.
 */
export interface PanelSelection {
  message: number | null
  request: number | null
  pinnedMessage: number | null
  /** A request that was selected by hand. It stays active even if it is early. */
  pinnedRequest?: number | undefined
  lastColumn: 'message' | 'request' | null
}

export interface ActionPanel {
  view: StudentView
  cards: MessageCard[]
  tickets: RequestTicket[]
  dock: ActionButton[]
  /** Buttons for routine actions that the student must perform by hand and that are now due. */
  due: ActionButton[]
  /** The tunable parameters at help level L3; empty at other levels. */
  sliders: Slider[]
  selection: PanelSelection
}
