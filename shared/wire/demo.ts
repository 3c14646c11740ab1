// The messages between the demo page, its views and the Web Worker that runs the demo class.

import type { IncidentId } from '../sim/model/incident.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { PlainLobby } from './lobby.ts'
import type { InstructorCommand, JoinOptions, MessagesToClient, MessagesToServer } from './messages.ts'

export const DEMO_CODE = 'K7M4QX'
export const DEMO_MISSION_ID = 'quorum-store'
/** The number of students, including the visitor. */
export const DEMO_STUDENT_COUNT = 40
/** The duration of the partition that the tour's own button starts. */
export const DEMO_PARTITION_MS = 60_000

/** The moments of the tour, in order. */
export const MOMENTS = ['healthy', 'split', 'card', 'answered', 'violation', 'story', 'replay'] as const
export type Moment = (typeof MOMENTS)[number]

/** What the visitor can do with their card: take one of its four options, or skip it. */
export type Answer = 'return' | 'writeBack' | 'fail' | 'wait' | 'skip'

/** What the visitor has done so far. A new class repeats it when the visitor goes back. */
export interface VisitorInputs {
  partition?: Extract<InstructorCommand, { kind: 'fault' }>
  /** Absent if the visitor skipped the card. */
  action?: MessagesToServer['act']['action']
}

/** The two sides of the partition in the visitor's cluster. */
export interface PartitionSides {
  minority: readonly NodeId[]
  majority: readonly NodeId[]
}

/** A read that lacks its quorum. `value` is what its node would return, and `newer` what its client has seen. */
export interface StaleRead {
  /** The node's number for the request. */
  request: number
  key: string
  value: string
  newer: string
  replyCount: number
  readQuorum: number
}

/** The mistake that the tour tells of, and where the replay finds it. */
export interface TourIncident extends Pick<StaleRead, 'key' | 'value' | 'newer'> {
  id: IncidentId
  cluster: string
  node: NodeId
  /** The time of the mistake. */
  atMs: SimMs
  /** Whether it is the visitor's. */
  isOwn: boolean
  /** The name of the violated invariant, in the page's language. */
  invariant: string
  recordingId: string
}

/** What has happened in the class. The facts of a moment are null until the class has reached it. */
export interface TourStatus {
  /** The last moment that the class has reached. */
  moment: Moment
  /** The class's time runs like real time, stands still, or is fast-forwarded to a later moment. */
  time: 'running' | 'held' | 'jumping'
  /** False once the visitor has changed the course of the class, so that only a new class can continue the tour. */
  isOnScript: boolean
  /** Whether the class left the script because the partition ended before it had exposed a mistake. */
  hasHealedEarly: boolean
  inputs: VisitorInputs
  visitor: { cluster: string; node: NodeId }
  partition: PartitionSides | null
  /** The read on the visitor's card. */
  read: StaleRead | null
  /** Whether the card has warned the visitor of a mistake. */
  wasWarned: boolean
  answer: Answer | null
  incident: TourIncident | null
  /** The index of the story's frame on the projector, and that of its last, the What if. */
  story: { frame: number; lastFrame: number } | null
}

/** What the views need to join the class. */
export interface DemoKeys {
  instructor: string
  projector: string
  student: { name: string; token: string }
}

export type MessageToDemo =
  /** Opens the class at a moment, which it reaches with the inputs that precede it. */
  | { kind: 'open'; title: string; moment: Moment; inputs: VisitorInputs }
  | { kind: 'go'; to: Moment }
  | { kind: 'show-frame'; frame: number }
  /** Says whether the visitor plays their node outside the tour. Otherwise a simulated student does. */
  | { kind: 'visitor-plays'; on: boolean }
  | ViewRequest

export type MessageFromDemo = { kind: 'opened'; keys: DemoKeys } | { kind: 'status'; status: TourStatus }

/** What a view sends in place of opening a WebSocket or making an HTTP request. Each comes with a `MessagePort`. */
type ViewRequest = { kind: 'join'; options: JoinOptions } | { kind: 'fetch'; path: string }

/** A view's message to the demo page. `navigate` replaces following a link. */
export type MessageFromView = ViewRequest | { kind: 'navigate'; url: string }

/** The only message on the port of a `fetch`. */
export interface DemoResponse {
  status: number
  body: string
}

/** The messages on the port of a `join`. */
export type PortMessageToServer = { type: keyof MessagesToServer; body: unknown }
export type PortMessageToClient =
  | { kind: 'message'; type: keyof MessagesToClient; body: MessagesToClient[keyof MessagesToClient] }
  | { kind: 'lobby'; state: PlainLobby }
  | { kind: 'closed'; code: number }
