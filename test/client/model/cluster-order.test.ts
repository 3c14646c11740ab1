import { expect, test } from 'vitest'
import { adjacentCluster, listedClusters, sumUpResults } from '#client/model/cluster/cluster-order.ts'

const ranked = [4, 2, 0, 1, 3]

test('listedClusters leaves a row for the summary, and includes the selected cluster', () => {
  expect(listedClusters(ranked, 3, 5)).toEqual(ranked)
  expect(listedClusters(ranked, 2, 4)).toEqual([4, 2, 0])
  expect(listedClusters(ranked, 3, 4)).toEqual([4, 2, 3])
})

test('adjacentCluster reaches the clusters without a row, and wraps around', () => {
  const order = { ranked, listed: [4, 2] }
  expect(ranked.map(cluster => adjacentCluster(order, cluster, 1))).toEqual([2, 0, 1, 3, 4])
  expect(adjacentCluster(order, 4, -1)).toBe(3)
})

test('sumUpResults gives the worst verdict, and weighs availability by requests', () => {
  const result = (served: number, ended: number, safety = {}) => ({
    availability: { served, ended },
    safety: { causes: 0, violations: 0, isExercised: true, ...safety },
  })
  const results = [result(9, 9), result(0, 1, { isLucky: true })]
  expect(sumUpResults(results)).toEqual({ safety: { kind: 'lucky', count: 1 }, percent: 90 })
  expect(sumUpResults([...results, result(0, 0, { violations: 2 })]).safety).toEqual({ kind: 'violated', count: 1 })
  expect(sumUpResults([result(0, 0)])).toEqual({ safety: { kind: 'safe', count: 1 }, percent: null })
})
