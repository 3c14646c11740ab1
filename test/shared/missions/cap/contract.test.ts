import { describeContract } from '../contract/index.ts'

describeContract('cap')
