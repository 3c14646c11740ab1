// Lets the projector view follow a replay or a live cluster that is open in another tab of the same browser. A replay
// sends its recording once, and then its address and playback state. A cluster sends its facts so far, and then the new
// ones. Nothing passes through the server, so a round of an earlier lesson or a file works too, no student receives the
// recording's id, and the projector's key gives access to no cluster.

import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { Story } from '#shared/review/story/story.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { openTabChannel } from '../../navigation/tab-channel.ts'
import type { ClusterState, ProjectedCluster } from '../cluster/projected-cluster.ts'

/** What the projector view needs to replay a round. */
export interface ProjectedRecording {
  text: string
  /** The id under which the server has the round's stored facts. Null for a file. */
  id: string | null
  info: RecordingInfo | null
  featured: Story | null
}

/** Where the replay is. `fragment` is a replay's address. */
export interface ProjectedPosition {
  fragment: string
  isPlaying: boolean
  speed: number
  isBlank: boolean
}

/** The presses that the projector view passes back, so that a clicker works in either window. */
export type ProjectedPress = 'next' | 'back' | 'story' | 'blank'

/** `senderId` tells the projecting tabs apart. */
type SenderMessage = { senderId: number } & (
  | { kind: 'open'; recording: ProjectedRecording; position: ProjectedPosition }
  | { kind: 'move'; position: ProjectedPosition }
  | { kind: 'open-cluster'; cluster: ProjectedCluster }
  | { kind: 'update-cluster'; facts: readonly Fact[]; state: ClusterState }
  | { kind: 'following' }
  | { kind: 'press'; press: ProjectedPress }
  /** Either side ends the projection. */
  | { kind: 'stop' }
)
/** A projector view sends `roll-call` when it opens. A projected cluster is then sent again. */
type ProjectionMessage = SenderMessage | { kind: 'roll-call' }

const CHANNEL = 'replay'
/** If no projector view has answered by then, the projecting tab takes its layout. */
const ANSWER_TIMEOUT_MS = 700

/** The projecting side. It outlasts a change of the recording or the cluster. */
export class Projection {
  /** `asking`: no projector view has answered yet. `followed`: one has. `here`: this tab has the projector's layout. */
  readonly state = signal<'off' | 'asking' | 'followed' | 'here'>('off')
  /** Whether the projector shows black in place of the replay. */
  readonly isBlank = signal(false)
  onPress: ((press: ProjectedPress) => void) | null = null
  /** Called when a projector view has ended the projection, for example to follow another tab. */
  onDismissed: (() => void) | null = null

  readonly #senderId = Math.random()
  readonly #channel = openTabChannel<ProjectionMessage>(CHANNEL, message => this.#receive(message))
  #sent: ProjectedRecording | null = null
  #cluster: ProjectedCluster | null = null
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Asks the projector views to follow. The next `publish` or `publishCluster` sends everything. */
  start(onUnanswered: () => void): void {
    this.#timer = setTimeout(() => {
      this.state.value = 'here'
      onUnanswered()
    }, ANSWER_TIMEOUT_MS)
    this.state.value = 'asking'
  }

  /** Sends the position, together with the recording if that is another object than the last time. */
  publish(recording: ProjectedRecording, position: ProjectedPosition): void {
    const state = this.state.peek()
    if (state !== 'asking' && state !== 'followed') return
    const senderId = this.#senderId
    this.#channel?.post(
      recording === this.#sent ? { kind: 'move', senderId, position } : { kind: 'open', senderId, recording, position },
    )
    this.#sent = recording
  }

  /** Sends a cluster's state and its `added` facts, or all facts if its setup is another object than the last time. */
  publishCluster(cluster: ProjectedCluster, added: readonly Fact[]): void {
    const senderId = this.#senderId
    this.#channel?.post(
      cluster.setup === this.#cluster?.setup
        ? { kind: 'update-cluster', senderId, facts: added, state: cluster.state }
        : { kind: 'open-cluster', senderId, cluster },
    )
    this.#cluster = cluster
  }

  get #hasSent(): boolean {
    return this.#sent !== null || this.#cluster !== null
  }

  stop(): void {
    if (this.#hasSent) this.#channel?.post({ kind: 'stop', senderId: this.#senderId })
    clearTimeout(this.#timer)
    this.#sent = null
    this.#cluster = null
    this.isBlank.value = false
    this.state.value = 'off'
  }

  #receive(message: ProjectionMessage): void {
    if (message.kind === 'roll-call') {
      if (this.#cluster !== null)
        this.#channel?.post({ kind: 'open-cluster', senderId: this.#senderId, cluster: this.#cluster })
      return
    }
    if (message.senderId !== this.#senderId || !this.#hasSent) return
    if (message.kind === 'stop') {
      this.stop()
      this.onDismissed?.()
    }
    if (message.kind === 'press') this.onPress?.(message.press)
    if (message.kind !== 'following') return
    clearTimeout(this.#timer)
    this.state.value = 'followed'
  }
}

/** The projector view's side. It follows the tab that asked last. */
export class ProjectionFollower {
  readonly followed = signal<{ recording: ProjectedRecording; position: ProjectedPosition } | null>(null)
  readonly cluster = signal<ProjectedCluster | null>(null)
  /** Set when a vote opens. The replay gives way to it, until the vote is over or the replay moves. */
  readonly isCoveredByVote = signal(false)
  /** The replay, unless a vote covers it. */
  readonly visibleReplay = computed(() => (this.isCoveredByVote.value ? null : this.followed.value))

  readonly #channel = openTabChannel<ProjectionMessage>(CHANNEL, message => this.#receive(message))
  readonly #classCode: string
  #senderId: number | null = null

  /** `classCode` is the class whose projector view this is. It ignores the clusters of any other. */
  constructor(classCode: string) {
    this.#classCode = classCode
    this.#channel?.post({ kind: 'roll-call' })
  }

  /** Stops following, and tells the projecting tab so. */
  leave(): void {
    if (this.#senderId !== null) this.#channel?.post({ kind: 'stop', senderId: this.#senderId })
    this.#forget()
  }

  /**
   * Call when the lesson has moved on. The class's own cluster stays if it fits the phase, because its instructor view
   * learns of a step before the projector view does.
   */
  moveOn(isInRound: boolean): void {
    const caption = this.cluster.peek()?.state.caption
    if (caption?.classCode !== this.#classCode || caption.isClassRound !== isInRound) this.leave()
  }

  /** Call when the page closes. A replay then ends its projection, and a cluster waits for the next projector view. */
  close(): void {
    if (this.followed.peek() !== null) this.leave()
  }

  press(press: ProjectedPress): void {
    if (this.#senderId !== null) this.#channel?.post({ kind: 'press', senderId: this.#senderId, press })
  }

  #forget(): void {
    this.#senderId = null
    this.followed.value = null
    this.cluster.value = null
  }

  #show(recording: ProjectedRecording, position: ProjectedPosition): void {
    this.followed.value = { recording, position }
    this.isCoveredByVote.value = false
  }

  #follow(senderId: number): void {
    if (senderId !== this.#senderId) this.leave()
    this.#senderId = senderId
    this.#channel?.post({ kind: 'following', senderId })
  }

  #receive(message: ProjectionMessage): void {
    const followed = this.followed.peek()
    const cluster = this.cluster.peek()
    if (message.kind === 'open') {
      this.#follow(message.senderId)
      this.#show(message.recording, message.position)
    } else if (message.kind === 'open-cluster') {
      if ((message.cluster.state.caption.classCode ?? this.#classCode) !== this.#classCode) return
      this.#follow(message.senderId)
      this.cluster.value = message.cluster
    } else if (message.kind === 'roll-call' || message.senderId !== this.#senderId) return
    else if (message.kind === 'stop') this.#forget()
    else if (message.kind === 'move' && followed !== null) this.#show(followed.recording, message.position)
    else if (message.kind === 'update-cluster' && cluster !== null) {
      cluster.facts.push(...message.facts)
      this.cluster.value = { ...cluster, state: message.state }
    }
  }
}

/** Returns whether a projector view follows a replay, as far as this tab has heard since the call. */
export function watchProjection(): ReadonlySignal<boolean> {
  const followedId = signal<number | null>(null)
  let replayId: number | null = null
  openTabChannel<ProjectionMessage>(CHANNEL, message => {
    if (message.kind === 'open') replayId = message.senderId
    if (message.kind === 'following' && message.senderId === replayId) followedId.value = replayId
    if (message.kind === 'stop' && message.senderId === followedId.peek()) followedId.value = null
  })
  return computed(() => followedId.value !== null)
}
