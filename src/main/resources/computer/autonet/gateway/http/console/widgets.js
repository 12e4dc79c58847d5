// @ts-check
// Parts that several pages share.

import { brief, processId, words } from './api.js';
import { el } from './view.js';

/** @typedef {Node | string | undefined | unknown[]} Content */

/**
 * What a page gives the shell.
 * @typedef {object} Page
 * @property {string} title
 * @property {Content[]} body
 * @property {string} [process] whose new entries show the page again
 * @property {number} [entries] of that process so far
 * @property {number} [refreshMillis] after which the page is shown again, if that is sooner than usual
 */

/**
 * A ProjectSummary of project_status.proto.
 * @typedef {object} Summary
 * @property {{ kind: number, hash: string }} project
 * @property {string} name
 * @property {string} owner
 * @property {string} createdMillis
 * @property {string} phase
 * @property {number} rounds
 * @property {number} roundsDone
 * @property {string} model
 * @property {string} reward
 * @property {string} escrow
 * @property {string} paid only in a list
 * @property {string} updatePay
 * @property {string} solverStake
 * @property {boolean} open
 * @property {string[]} missing
 * @property {boolean} membersOnly
 * @property {boolean} [banned]
 * @property {import('./reported.js').OpenReport[]} [openReports]
 * @property {{ amount: string, remainder: string, label: string, columns: string[], open: boolean, floorMicros: string, floorRows: number, nextFloorMicros: string, ownerAway: boolean }} [bounty]
 */

/**
 * A project's name with its short id, because names are not unique.
 * @param {Summary} summary
 */
export function projectLink({ project, name }) {
  const id = processId(project);
  return el('span', { class: 'named' }, el('a', { href: `#/process/${id}` }, el('bdi', {}, name)), ' ',
    el('span', { class: 'id soft', title: id }, brief(id).split(':')[1]));
}

/** @param {Summary} summary */
export const phaseBadge = ({ phase, banned, openReports }) => {
  const badge = (/** @type {string} */ name) => el('span', { class: `badge ${name}` }, name);
  const stage = badge(banned ? 'banned' : words(phase.replace('PROJECT_', '')));
  return openReports?.length ? el('span', {}, stage, ' ', badge('reported')) : stage;
};

/**
 * The main figures of a page, side by side.
 * @param {[label: string, value: Content, note?: Content][]} figures
 */
export const cards = figures => el('dl', { class: 'cards' }, figures.map(([label, value, note]) =>
  el('div', {}, el('dt', {}, label), el('dd', {}, el('strong', {}, value), note && el('span', { class: 'soft' }, note)))));

/**
 * A length of time in its largest sensible unit, such as "12 min".
 * @param {number} millis
 */
export function duration(millis) {
  const seconds = Math.max(1, Math.round(millis / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 2 * 3600) return `${Math.round(seconds / 60)} min`;
  return seconds < 2 * 86_400 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} days`;
}

/** @param {Summary} summary */
export const progress = ({ rounds, roundsDone, phase }) => el('span', { class: 'progress' },
  el('progress', { max: rounds, value: phase === 'PROJECT_PHASE_COMPLETE' ? rounds : roundsDone, 'aria-label': 'progress' }),
  `${roundsDone} of ${rounds}`);
