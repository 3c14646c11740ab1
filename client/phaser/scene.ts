// The instructor view, the projector view, the replay and the start page all describe the stage with these types, and
// its picture is a pure function of a `StageScene`. Lengths are in the stage's own px, in which its text has the size
// `STAGE_FONT_PX`. A stage with a larger font is enlarged as a whole.

export const STAGE_FONT_PX = 14

export interface Point {
  x: number
  y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

export interface StageNode {
  id: string
  /** A square is a bot, a circle is a student. */
  shape: 'circle' | 'square'
  selected: boolean
  /** Empty for a follower, one third for a candidate, full for a leader. */
  fill: 'empty' | 'third' | 'full'
  isLeader: boolean
  /** A short tag below the node, such as `T3` for term 3. */
  badge: string | null
  /** `idle`: its student is not responding. */
  state: 'ok' | 'crashed' | 'paused' | 'idle'
  /** How much of the ring around the node is drawn, from 0 to 1. */
  ring: { fraction: number } | null
  /** Text at the node: its player, then its state. */
  labelLines: string[]
  /** Whether a slow-node fault is active. */
  slow?: boolean
}

/** How a kind of message looks. */
export interface PacketKind {
  family: 'beat' | 'ask' | 'answer' | 'order' | 'client'
  /** One or two words that say what the message is. */
  label: string
  /** A hollow packet is a rejection. */
  hollow: boolean
  /** The number of dots that tell it from other kinds of the same shape. Default: none. */
  variant?: number
}

export interface StagePacket extends PacketKind {
  key: string
  from: string
  to: string
  /** Both times are on the scene's time axis. */
  departMs: number
  arriveMs: number
  /**
   * `kept` means that the packet is held and continues later. A student's board has only `fades` (outgoing, whatever
   * happens to it) and `arrives` (the last fifth of the path).
   */
  fate: 'delivered' | 'lost' | 'kept' | 'fades' | 'arrives'
  /** The end of the path at which the packet is held for its whole duration. */
  heldAt?: 'near' | 'far'
  /** The part of the path that the packet travels, as fractions. Defaults to all of it. */
  pathRange?: readonly [from: number, to: number]
  /** The fraction of the path at which a lost packet ends, if known. */
  endFraction?: number
  /** The fraction of the path that a lost packet had covered when the fault that drops it began. */
  endFractionMin?: number
}

export type PartitionSides = [string[], string[]]

export interface StagePartition {
  key: string
  /** The fault that causes it, which has the label. */
  faultId: string
  sides: PartitionSides
  oneWay: boolean
  /** Progress of the opening animation, from 0 to 1. */
  progress: number
}

/** A running fault and the places where it acts. */
export interface StageFault {
  id: string
  type: string
  /** How it is drawn. `down`, `slow` and `clock` are at nodes, and a fault with `none` has only its label. */
  mark: 'partition' | 'loss' | 'delay' | 'other' | 'down' | 'slow' | 'clock' | 'none'
  /** What and where, such as `Drop 100% B → D`. */
  label: string
  nodes: readonly string[]
  links: readonly (readonly [from: string, to: string])[]
  /** On the scene's time axis. Null if the fault lasts until it is healed. */
  endsAtMs: number | null
}

/** What can be picked on the stage. A link's nodes are in the scene's order, and a message has its packet's key. */
export type StageTarget =
  | { kind: 'node'; node: string }
  | { kind: 'link'; nodes: readonly [string, string] }
  | { kind: 'message'; key: string }

/** The nodes and links that a fault would affect if it were injected. */
export interface FaultPreview {
  nodes: readonly string[]
  links: readonly (readonly [from: string, to: string])[]
  /** For a partition, the nodes on each side. */
  sides?: readonly [readonly string[], readonly string[]]
}

export interface StageScene {
  /** Identifies the cluster on a stage that switches between several, so that a switch starts no effects. */
  key?: string
  nowMs: number
  nodes: StageNode[]
  packets: StagePacket[]
  /** The kinds of message that are in flight or just were, for the legend. */
  packetKinds: readonly PacketKind[]
  partitions: StagePartition[]
  faults: readonly StageFault[]
  /** How many nodes a group needs to serve clients. Absent in a mission without quorums. */
  quorumSize?: number | undefined
  faultPreview?: FaultPreview | null
  frozen?: boolean
}

export type RendererName = 'webgl' | 'canvas'

export interface StageOptions {
  /** Returns whether a panel hides the stage, which is then not drawn. */
  isCovered?: () => boolean
  /** Without a GPU, moves the messages only ten times a second. The pointer's feedback stays smooth. */
  sparesProcessor?: boolean
  /** Returns the current scene. Called up to once per frame, so it must be cheap. */
  scene(): StageScene
  /** Called when nodes have moved or changed, or a fault has started or ended. `zoom` is CSS pixels per stage px. */
  onLayout?(layout: SceneLayout, zoom: number): void
  renderer?: RendererName | 'auto'
}

/** What an interactive stage lets the user do. */
export interface StageControls {
  pickable: readonly StageTarget['kind'][]
  /** The target with the keyboard focus. */
  focused: StageTarget | null
  /** Called with what was picked and where. */
  onPick?: (target: StageTarget, point: Point) => void
  /** Called at the end of a drag. `sides` is null if the line separates no nodes. */
  onDrawPartition?: (sides: PartitionSides | null) => void
  /** Called during a drag with the sides that the line would separate, or null. Called with null when it ends. */
  onPreviewPartition?: (sides: PartitionSides | null) => void
}

/** A node's centre and radius. */
export interface NodePosition extends Point {
  r: number
}

/** The position of each node, by its id. */
export type NodePositions = Record<string, NodePosition>

/** The room for a node's label. `x` and `y` give its top left corner, relative to the node's centre. */
export interface LabelBox extends Point {
  width: number
  lines: number
}

/** A drawn partition line and the nodes that it separates. A one-way line blocks the first side's messages. */
export interface PartitionLine extends Pick<StagePartition, 'sides' | 'oneWay' | 'progress'> {
  partition: StagePartition
  line: readonly [Point, Point]
  isBetweenGroups: boolean
}

/** Two groups, from left to right, and the ends of the line between them, from top to bottom. */
export interface Divide {
  groups: PartitionSides
  line: readonly [Point, Point]
}

export interface SceneLayout {
  positions: NodePositions
  /** By node id. */
  labels: Record<string, LabelBox>
  divide: Divide | null
  /** Whether a strip under the groups is reserved for their captions. */
  hasCaptions: boolean
  partitionLines: readonly PartitionLine[]
  packetPx: number
}

export interface StageHandle {
  destroy(): void
  /** Draws a change at once, instead of at the next poll. */
  redraw(): void
  /** Returns the messages that are drawn at a point. */
  packetsAt(point: Point): readonly StagePacket[]
  rendererName(): RendererName
  /** On an interactive stage, abandons a press or a drag. Returns whether there was one. */
  cancelGesture?(): boolean
  /** On an interactive stage, returns a point at which a click picks the target, or null if it is not drawn. */
  locate?(target: StageTarget): Point | null
}
