// The messages between the demo page, its views and the Web Worker that runs the demo class.

import type { IncidentId } from '../sim/model/incident.ts'
import type { NodeId } from '../sim/model/types.ts'
import type { PlainLobby } from './lobby.ts'
import type { JoinOptions, MessagesToClient, MessagesToServer } from './messages.ts'

export const DEMO_CODE = 'K7M4QX'
export const DEMO_MISSION_ID = 'quorum-store'
/** The number of students, including the visitor. */
export const DEMO_STUDENT_COUNT = 40

/** The moments of the tour, in order. */
export const MOMENTS = [
  'lobby',
  'request',
  'healthy',
  'split',
  'violation',
  'vote',
  'answer',
  'story',
  'whatIf',
  'comparison',
  'replay',
] as const
export type Moment = (typeof MOMENTS)[number]

interface NodeLocation {
  cluster: string
  node: NodeId
}

/** A node that made a mistake, and where the replay finds that mistake. */
export interface Culprit extends NodeLocation {
  recordingId: string
  incidentId: IncidentId
}

export interface TourStatus {
  /** The last moment that the class has reached. */
  moment: Moment
  /** Whether the class is being fast-forwarded to a later moment. */
  isJumping: boolean
  /** False once the visitor has changed the course of the class, so that only a new class reaches the next moment. */
  isOnScript: boolean
  visitor: NodeLocation | null
  hasVisitorReplied: boolean
  /** The node that caused the first violation after the partition. */
  culprit: Culprit | null
  /** The number of safe clusters in each finished round. */
  safeCounts: readonly number[]
}

/** What the views need to join the class. */
export interface DemoKeys {
  instructor: string
  projector: string
  student: { name: string; token: string }
}

export type MessageToDemo =
  | { kind: 'open'; title: string }
  | { kind: 'go'; to: Moment }
  /** Shows the next frame of the story. Its last one is the moment `whatIf`. */
  | { kind: 'continue-story' }
  /** Says whether the visitor plays their node. Otherwise a simulated student does. */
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
