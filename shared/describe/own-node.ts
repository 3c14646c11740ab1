// A sentence about a cluster can mention any node. Its reader must recognise their own without remembering a letter.

import { texts } from '#text/common'
import { withNodeNames } from '../i18n/node-names.ts'
import type { NodeId } from '../sim/model/types.ts'

/**
 * Calls `format`, whose text then has "your node (C)" for `ownNode`, and `names` for the others that have one.
 * `ownNode` is null for a reader who played no node.
 */
export const withOwnNode = <T>(
  ownNode: NodeId | null,
  format: () => T,
  names: { readonly [node: NodeId]: string } = {},
): T => withNodeNames(ownNode === null ? names : { ...names, [ownNode]: texts.ownNode({ node: ownNode }) }, format)
