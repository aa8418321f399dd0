"""Compiled loops for the two steps that take hundreds of small tensor operations in PyTorch."""

import numpy as np
from numba import njit
from numpy.typing import NDArray


@njit
def forward_backward(weights: NDArray[np.float64]) -> tuple[NDArray[np.float32], NDArray[np.float32]]:
    """Sums over all sets of disjoint spans, for exponentiated scores of [tokens, roles, (start, inside, end)].

    Returns the log of each role's sum, and the probabilities that a span starts at, covers and ends at each token.
    Between tokens a span is open or closed, and both passes scale these two states to avoid overflow.
    """
    length, roles, _ = weights.shape
    totals, marks = np.zeros(roles, np.float32), np.empty(weights.shape, np.float32)
    closed, opened, scale = np.ones(length + 1), np.zeros(length + 1), np.empty(length)
    for role in range(roles):
        for i in range(length):
            covered = (closed[i] * weights[i, role, 0] + opened[i]) * weights[i, role, 1]
            ended = closed[i] + covered * weights[i, role, 2]
            scale[i] = 1 / (ended + covered)
            closed[i + 1], opened[i + 1] = ended * scale[i], covered * scale[i]
        totals[role] = np.log(closed[length]) - np.log(scale).sum()
        after_closed, after_opened = 1 / closed[length], 0.0
        for i in range(length - 1, -1, -1):
            ending = weights[i, role, 2] * after_closed
            marks[i, role, 1] = opened[i + 1] * (ending + after_opened)
            marks[i, role, 2] = opened[i + 1] * ending
            after_opened = (ending + after_opened) * weights[i, role, 1] * scale[i]
            marks[i, role, 0] = closed[i] * weights[i, role, 0] * after_opened
            after_closed = after_closed * scale[i] + weights[i, role, 0] * after_opened
    return totals, marks


@njit
def adagrad_step(
    table: NDArray[np.float32],
    squares: NDArray[np.float32],
    rows: NDArray[np.int32],
    gradients: NDArray[np.float32],
    rate: float,
) -> None:
    """Updates the embedding of each feature in `rows`, given the gradient of each row's sum. Feature 0 is padding."""
    places, ids, count = np.zeros(len(table), np.int32), np.empty(rows.size + 1, np.int32), 0
    width = table.shape[1]
    sums = np.empty((rows.size + 1, width), np.float32)
    for row in range(len(rows)):
        for feature in rows[row]:
            if feature == 0:
                continue
            if places[feature] == 0:
                count += 1
                places[feature], ids[count], sums[count] = count, feature, 0
            place = places[feature]
            for k in range(width):
                sums[place, k] += gradients[row, k]
    for place in range(1, count + 1):
        feature = ids[place]
        square: float | np.floating = 0.0
        for k in range(width):
            square += sums[place, k] ** 2
        squares[feature] += square / width
        step = rate / (np.sqrt(squares[feature]) + 3e-3)
        for k in range(width):
            table[feature, k] -= step * sums[place, k]
