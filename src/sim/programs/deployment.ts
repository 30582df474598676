/** A program with the settings of its group. */
import type { Machine, Program, ProgramFiles } from '../../model/program.js';
import type { TopologyName } from './maelstrom/topology.js';

export interface Deployment {
  readonly program: Program;
  readonly env: Machine['env'];
  readonly files?: ProgramFiles | undefined;
  /** Set if the program communicates through its standard streams. */
  readonly protocol?: 'maelstrom' | undefined;
  readonly topology?: TopologyName | undefined;
}
