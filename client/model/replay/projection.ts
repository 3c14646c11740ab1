// Lets the projector view follow a replay that is open in another tab of the same browser. The replay sends its
// recording once, and then its address and playback state. Nothing passes through the server, so a round of an earlier
// lesson or a file works too, and no student receives the recording's id.

import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { Story } from '#shared/review/story/story.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { openTabChannel } from '../../navigation/tab-channel.ts'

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
}

/** The presses that the projector view passes back, so that a clicker works in either window. */
export type ProjectedPress = 'next' | 'back' | 'story'

/** `replayId` tells the replay tabs apart. */
type ProjectionMessage = { replayId: number } & (
  | { kind: 'open'; recording: ProjectedRecording; position: ProjectedPosition }
  | { kind: 'move'; position: ProjectedPosition }
  | { kind: 'following' }
  | { kind: 'press'; press: ProjectedPress }
  /** Either side ends the projection. */
  | { kind: 'stop' }
)

const CHANNEL = 'replay'
/** If no projector view has answered by then, the replay's own tab takes its layout. */
const ANSWER_TIMEOUT_MS = 700

/** The replay's side. It outlasts a change of the recording. */
export class Projection {
  /** `asking`: no projector view has answered yet. `followed`: one has. `here`: this tab has the projector's layout. */
  readonly state = signal<'off' | 'asking' | 'followed' | 'here'>('off')
  onPress: ((press: ProjectedPress) => void) | null = null

  readonly #replayId = Math.random()
  readonly #channel = openTabChannel<ProjectionMessage>(CHANNEL, message => this.#receive(message))
  #sent: ProjectedRecording | null = null
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Asks the projector views to follow. The next `publish` sends the recording. */
  start(onUnanswered: () => void): void {
    this.state.value = 'asking'
    this.#timer = setTimeout(() => {
      this.state.value = 'here'
      onUnanswered()
    }, ANSWER_TIMEOUT_MS)
  }

  /** Sends the position, together with the recording if that is another object than the last time. */
  publish(recording: ProjectedRecording, position: ProjectedPosition): void {
    const state = this.state.peek()
    if (state !== 'asking' && state !== 'followed') return
    const replayId = this.#replayId
    this.#channel?.post(
      recording === this.#sent ? { kind: 'move', replayId, position } : { kind: 'open', replayId, recording, position },
    )
    this.#sent = recording
  }

  stop(): void {
    if (this.#sent !== null) this.#channel?.post({ kind: 'stop', replayId: this.#replayId })
    clearTimeout(this.#timer)
    this.#sent = null
    this.state.value = 'off'
  }

  #receive(message: ProjectionMessage): void {
    if (message.replayId !== this.#replayId || this.#sent === null) return
    if (message.kind === 'stop') this.stop()
    if (message.kind === 'press') this.onPress?.(message.press)
    if (message.kind !== 'following') return
    clearTimeout(this.#timer)
    this.state.value = 'followed'
  }
}

/** The projector view's side. It follows the replay that asked last. */
export class ProjectionFollower {
  readonly followed = signal<{ replayId: number; recording: ProjectedRecording; position: ProjectedPosition } | null>(
    null,
  )

  readonly #channel = openTabChannel<ProjectionMessage>(CHANNEL, message => this.#receive(message))

  /** Stops following, and tells the replay so. */
  leave(): void {
    const followed = this.followed.peek()
    if (followed !== null) this.#channel?.post({ kind: 'stop', replayId: followed.replayId })
    this.followed.value = null
  }

  press(press: ProjectedPress): void {
    const followed = this.followed.peek()
    if (followed !== null) this.#channel?.post({ kind: 'press', replayId: followed.replayId, press })
  }

  #receive(message: ProjectionMessage): void {
    const { replayId } = message
    const followed = this.followed.peek()
    if (message.kind === 'open') {
      if (followed?.replayId !== replayId) this.leave()
      this.followed.value = { replayId, recording: message.recording, position: message.position }
      this.#channel?.post({ kind: 'following', replayId })
    } else if (followed?.replayId !== replayId) return
    else if (message.kind === 'move') this.followed.value = { ...followed, position: message.position }
    else if (message.kind === 'stop') this.followed.value = null
  }
}

/** Returns whether a projector view follows a replay, as far as this tab has heard since the call. */
export function watchProjection(): ReadonlySignal<boolean> {
  const followedId = signal<number | null>(null)
  openTabChannel<ProjectionMessage>(CHANNEL, ({ kind, replayId }) => {
    if (kind === 'following') followedId.value = replayId
    if (kind === 'stop' && replayId === followedId.peek()) followedId.value = null
  })
  return computed(() => followedId.value !== null)
}
